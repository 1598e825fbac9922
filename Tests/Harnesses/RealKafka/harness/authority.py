"""A certificate authority (CA) that the test images trust, so that fake servers can serve TLS for external host names."""
import os

from .places import cache, sh


def certificate(names, folder):
    """Issues a certificate for these host names, and returns the file in `folder` that contains it and its key."""
    ca = authority()
    request, extensions, both = folder / "server.csr", folder / "server.ext", folder / "server.pem"
    extensions.write_text("subjectAltName=" + ",".join("DNS:" + name for name in names) + "\n")
    sh("openssl", "req", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=boot-test", "-keyout", folder / "server.key", "-out", request)
    sh("openssl", "x509", "-req", "-in", request, "-CA", ca, "-CAkey", ca.with_suffix(".key"),
       "-days", "30", "-extfile", extensions, "-out", folder / "server.crt")
    both.write_text((folder / "server.crt").read_text() + (folder / "server.key").read_text())
    return both


def authority():
    """Returns the path of the CA certificate. The CA key stays in the cache, readable only by its owner."""
    folder = cache / "authority"
    if not (folder / "ca.pem").exists():
        folder.mkdir(parents=True, exist_ok=True)
        os.chmod(folder, 0o700)
        sh("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "3650", "-subj", "/CN=kafka-cloud-init boot-test",
           "-addext", "basicConstraints=critical,CA:true", "-keyout", folder / "ca.key", "-out", folder / "ca.pem")
    return folder / "ca.pem"


def shared_authority():
    """Creates a CA for a cluster's nodes in the same way as the command in the generated README."""
    made = sh("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "3650", "-subj", "/CN=boot-test",
              "-addext", "keyUsage=critical,keyCertSign,cRLSign", "-keyout", "/dev/stdout")
    return made + "ZOOKEEPER_PASSWORD=0123456789abcdef\n"
