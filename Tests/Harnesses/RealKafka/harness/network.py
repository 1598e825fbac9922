"""The machines' network: a bridge inside the tests' own network namespace, with DHCP and DNS from dnsmasq."""
import pathlib
import signal
import subprocess
import time

from .places import sh

GATEWAY, INTERNET, METADATA = "10.42.0.1", "10.42.0.43", "169.254.169.254"
# Enough that no new instance gets another broker's old address, which EC2 can't do across subnets. ZooKeeper 3.4 would keep using it.
SLOTS = 8
# That of the shipped profiles.
REGION = "ap-northeast-2"
DOMAIN = f"{REGION}.compute.internal"
# With A, a machine drops all packets, like a dead instance; D ends that. A killed machine would close its connections.
SILENCE = "iptables -t mangle -{0} PREROUTING -i eth0 -j DROP && iptables -t mangle -{0} POSTROUTING -o eth0 -j DROP"


def address(slot):
    return f"10.42.0.{101 + slot}"


def mac(slot):
    return f"06:42:00:00:00:{slot + 1:02x}"


class Network:
    """`names` lists the external host names that resolve; if it is None, all of them do."""

    def __init__(self, folder, names):
        self.hosts = pathlib.Path(folder, "hosts")
        self.hosts.write_text("")
        # The user's own DNS records: an address for each name, or a node's host name as in a CNAME record.
        self.own_records = {}
        self.node_records = {}
        self.leases = pathlib.Path(folder, "dhcp-hosts")
        self.leases.write_text("")
        sh("ip", "link", "set", "lo", "up")
        # Without its own address, a bridge takes one of a port's, which changes as machines come and go.
        sh("ip", "link", "add", "bridge", "address", "06:42:00:00:00:fe", "type", "bridge")
        sh("ip", "link", "set", "bridge", "up")
        for own in (GATEWAY + "/24", INTERNET + "/24", METADATA + "/32"):
            sh("ip", "addr", "add", own, "dev", "bridge")
        for slot in range(SLOTS):
            sh("ip", "tuntap", "add", f"tap{slot}", "mode", "tap")
            sh("ip", "link", "set", f"tap{slot}", "master", "bridge", "up")
        self.dnsmasq = subprocess.Popen(["dnsmasq", "--keep-in-foreground", f"--conf-file={self.configure(folder, names)}"],
                                        stdin=subprocess.DEVNULL)
        time.sleep(0.5)
        if self.dnsmasq.poll() is not None:
            raise RuntimeError("dnsmasq failed to start")
        # Make clients in the namespace use the same DNS as the machines. The mount namespace is private to the tests.
        resolver = pathlib.Path(folder, "resolv.conf")
        resolver.write_text(f"nameserver {GATEWAY}\n")
        sh("mount", "--bind", resolver, pathlib.Path("/etc/resolv.conf").resolve())

    def configure(self, folder, names):
        lines = ["interface=bridge", "bind-interfaces", "no-resolv", "no-hosts", f"addn-hosts={self.hosts}", "user=root", "pid-file=",
                 "dhcp-authoritative", "dhcp-range=10.42.0.100,static,255.255.255.0,1h", f"dhcp-leasefile={folder}/leases",
                 f"dhcp-option=option:router,{GATEWAY}", f"dhcp-option=option:dns-server,{GATEWAY}", "log-queries=extra",
                 f"dhcp-option=option:domain-name,{DOMAIN}", f"log-facility={folder}/dnsmasq.log",
                 "local=/internal/", f"dhcp-hostsfile={self.leases}"]
        lines += [f"address=/{name}/{INTERNET}" for name in (["#"] if names is None else names)]
        path = pathlib.Path(folder, "dnsmasq.conf")
        path.write_text("\n".join(lines) + "\n")
        return path

    def assign(self, addresses: dict[str, str]) -> None:
        """Sets the IP address that DHCP gives to each MAC address."""
        self.leases.write_text("".join(f"{hardware},{own}\n" for hardware, own in addresses.items()))
        self.dnsmasq.send_signal(signal.SIGHUP)

    def resolve(self, hosts):
        """Replaces the nodes' DNS records with `hosts`, a mapping from host name to address."""
        self.node_records = hosts
        hosts = hosts | {name: hosts.get(target, target) for name, target in self.own_records.items()}
        lines = [f"{address(slot)} ip-{address(slot).replace('.', '-')}.{DOMAIN}" for slot in range(SLOTS)]
        self.hosts.write_text("\n".join(lines + [f"{where} {name}" for name, where in hosts.items()]) + "\n")
        self.dnsmasq.send_signal(signal.SIGHUP)

    def set_own_record(self, name: str, target: str) -> None:
        self.own_records[name] = target
        self.resolve(self.node_records)
