"""A local AWS API (moto) and a resident AWS CLI that calls it: local_aws.py DIRECTORY

Prints the API's port and serves until standard input closes. Until then DIRECTORY holds an `aws` command
(../LocalAWS/aws.c) that passes each call to the resident CLI, which answers without the second that a new one needs to start.

An AWS_ACCESS_KEY_ID of twelve digits selects the account with that number, which starts empty but for its default VPC.
Any other key selects account 123456789012.
"""
import functools
import gc
import json
import logging
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import types

directory = sys.argv[1]
# Most objects are service models that live until exit; a full collection would scan them all.
gc.set_threshold(50_000, 1_000, 1_000)


def serve_api():
    """Runs in its own process, because a process with threads cannot fork safely."""
    # moto would otherwise load thousands of images and list them all for each query.
    os.environ["MOTO_AMIS_PATH"] = f"{directory}/images.json"
    os.environ["MOTO_DISABLE_GLOBAL_CORS"] = "true"
    with open(os.environ["MOTO_AMIS_PATH"], "w") as images:
        json.dump([{"ami_id": "ami-0123456789abcdef0", "architecture": "x86_64", "root_device_type": "ebs"}], images)
    from moto.server import ThreadedMotoServer
    from werkzeug.serving import WSGIRequestHandler

    WSGIRequestHandler.log_request = lambda *_: None
    select_account_by_key()
    cache_routing()
    look_up_tags_by_id()
    keep_user_data()
    follow_latest_version()
    ignore_new_dependencies()
    keep_retained()
    keep_policies()
    reject_removed_role()
    server = ThreadedMotoServer(ip_address="127.0.0.1", port=0, verbose=False)
    server.start()
    print(server.get_host_and_port()[1], flush=True)
    sys.stdin.read()


def select_account_by_key():
    from moto.core.responses import BaseResponse

    default = BaseResponse.get_current_account

    def account(self):
        key = re.search(r"Credential=(\d{12})/", self.headers.get("Authorization", ""))
        return key[1] if key else default(self)

    BaseResponse.get_current_account = account


def cache_routing():
    """moto lists its own directory and inspects a class with hundreds of methods for every request."""
    from moto import backends
    from moto.core import responses

    modules = list(backends.list_of_moto_modules())
    backends.list_of_moto_modules = lambda: modules
    responses.method_names_from_class = functools.cache(responses.method_names_from_class)


def look_up_tags_by_id():
    """moto scans the tags of all resources to find those of one, so the time of a listing grows with the square of their number."""
    from moto.ec2.models.tags import TagBackend

    describe = TagBackend.describe_tags

    def described(self, filters=None):
        ids = (filters or {}).get("resource-id", [])
        if len(ids) == 1 and re.fullmatch(r"[\w-]+", ids[0]):
            self = types.SimpleNamespace(VALID_TAG_FILTERS=self.VALID_TAG_FILTERS, tags={ids[0]: self.tags.get(ids[0], {})})
        return describe(self, filters)

    TagBackend.describe_tags = described


def keep_user_data():
    """Parse the user-data of later launch template versions; moto does not, and Auto Scaling then launches nothing."""
    from moto.ec2.models.launch_templates import LaunchTemplateVersion
    from moto.ec2.utils import parse_user_data

    user_data = LaunchTemplateVersion.user_data

    def parsed(self):
        if isinstance(self.data.get("UserData"), str):
            self.data["UserData"] = parse_user_data(self.data["UserData"])
        return user_data.fget(self)

    LaunchTemplateVersion.user_data = property(parsed)


def follow_latest_version():
    """CloudFormation updates a group when the LatestVersionNumber that it refers to changes; moto compares only the template's text."""
    from moto.ec2.models.launch_templates import LaunchTemplate

    get = LaunchTemplate.get_cfn_attribute
    LaunchTemplate.get_cfn_attribute = lambda self, name: "$Latest" if name == "LatestVersionNumber" else get(self, name)


def ignore_new_dependencies():
    """CloudFormation leaves a resource alone if only its DependsOn changes; moto would delete it and create it again."""
    from moto.cloudformation.parsing import ResourceMap

    compare = ResourceMap.build_resource_diff

    def compared(self, template, parameters=None):
        actions = compare(self, template, parameters)
        for name in list(actions["Modify"]):
            old, new = self._resource_json_map[name], template["Resources"][name]
            if old != new and old | {"DependsOn": None} == new | {"DependsOn": None}:
                actions["Modify"].remove(name)
        return actions

    ResourceMap.build_resource_diff = compared


def keep_retained():
    """Treat DeletionPolicy RetainExceptOnCreate as Retain when a stack is deleted; moto knows only Retain."""
    from moto.cloudformation.parsing import ResourceMap

    delete = ResourceMap.delete

    def deleted(self):
        for resource in self._resource_json_map.values():
            if resource.get("DeletionPolicy") == "RetainExceptOnCreate":
                resource["DeletionPolicy"] = "Retain"
        delete(self)

    ResourceMap.delete = deleted


def reject_removed_role():
    """Answer NoSuchEntity for a role that is not in the instance profile, as IAM does (RemoveRoleFromInstanceProfile); moto crashes."""
    from moto.iam.exceptions import NotFoundException
    from moto.iam.models import IAMBackend

    remove = IAMBackend.remove_role_from_instance_profile

    def removed(self, profile_name, role_name):
        try:
            remove(self, profile_name, role_name)
        except ValueError:
            raise NotFoundException(f"The role with name {role_name} cannot be found.") from None

    IAMBackend.remove_role_from_instance_profile = removed


def keep_policies():
    """Store the policy of a stack's KMS key as text; moto cannot describe the key otherwise."""
    from moto.kms.models import Key

    make = Key.create_from_cloudformation_json.__func__

    def made(cls, name, resource, *rest, **more):
        properties = resource["Properties"] | {"KeyPolicy": json.dumps(resource["Properties"]["KeyPolicy"])}
        return make(cls, name, resource | {"Properties": properties}, *rest, **more)

    Key.create_from_cloudformation_json = classmethod(made)


def command_line():
    """The AWS CLI, changed to reuse what it builds for a call; None if this Python lacks it."""
    try:
        import botocore.waiter
        from awscli import clidriver
    except ImportError:
        return None
    sys.argv[0] = "aws"
    driver = clidriver.create_clidriver()
    # The local API changes state at once, so a waiter that has to wait will fail however long it sleeps.
    botocore.waiter.time = types.SimpleNamespace(sleep=lambda _: None)
    reuse_parsers(driver, clidriver)
    reuse_arguments(driver.session._events, clidriver.ServiceOperation)
    reuse_clients(driver.session)
    return driver


def reuse_parsers(driver, clidriver):
    parser = driver._create_parser(driver._get_command_table())
    driver._create_parser = lambda _: parser
    clidriver.ServiceCommand._create_parser = functools.cache(clidriver.ServiceCommand._create_parser)
    # This event registers the handler of file:// arguments, which must run only once for each.
    initialize = driver._emit_session_event

    def initialize_once(arguments):
        initialize(arguments)
        driver._emit_session_event = lambda _: None

    driver._emit_session_event = initialize_once


def reuse_arguments(events, operation):
    call, create, running = operation.__call__, operation._create_argument_table, None

    def create_scoped(self):
        """Building a table registers handlers for all operations, which is harmless only if the CLI exits after this one."""
        register = events.register

        def register_scoped(name, handler, *rest, **options):
            register(name, lambda **event: handler(**event) if running is self else None, *rest, **options)

        events.register = register_scoped
        try:
            return create(self)
        finally:
            del events.register

    def call_and_restore(self, *rest):
        """Options such as --cli-input-json and --no-paginate change the operation's argument table."""
        nonlocal running
        running = self
        table = [(name, argument, argument.required) for name, argument in self.arg_table.items()]
        try:
            return call(self, *rest)
        finally:
            running = None
            for name, argument, required in table:
                self.arg_table[name] = argument
                if argument.required != required:
                    argument.required = required

    operation.__call__, operation._create_argument_table = call_and_restore, create_scoped


def reuse_clients(session):
    create, clients = session.create_client, {}

    def client(*arguments, **options):
        settings = sorted(item for item in os.environ.items() if item[0].startswith("AWS_"))
        key = repr((arguments, options, settings, session.get_config_variable("region")))
        if key not in clients:
            session._credentials = None
            clients[key] = create(*arguments, **options)
        return clients[key]

    session.create_client = client


def answer(connection, driver):
    _, descriptors, _, _ = socket.recv_fds(connection, 1, 3)
    for number, descriptor in enumerate(descriptors):
        os.dup2(descriptor, number)
        os.close(descriptor)
    with connection.makefile("rb") as request:
        cwd, count, *texts = os.fsdecode(request.read()).split("\0")[:-1]
    arguments, environment = texts[: int(count)], dict(text.split("=", 1) for text in texts[int(count) :])
    sys.stdout, sys.stderr = (open(number, "w", closefd=False) for number in (1, 2))
    os.chdir(cwd)
    for name in os.environ.keys() - environment.keys():
        del os.environ[name]
    os.environ.update(environment)
    try:
        status = driver.main(arguments)
    except SystemExit as exit:
        status = exit.code or 0
    sys.stdout.flush()
    sys.stderr.flush()
    return int(status) & 255


def listener():
    path = f"{directory}/aws.socket"
    server = socket.socket(socket.AF_UNIX)
    server.bind(path)
    server.listen(64)
    source = pathlib.Path(__file__).parents[1] / "LocalAWS/aws.c"
    compiler = shutil.which("cc") or "clang"
    subprocess.run([compiler, f"-DSOCKET={json.dumps(path)}", "-o", f"{directory}/aws", source], check=True)
    return server


def bypass_version_manager():
    """A pyenv shim takes ten times as long to start as the Python behind it."""
    python = pathlib.Path(directory, "python3")
    python.write_text(f'#!/bin/sh\nexec "{sys.executable}" "$@"\n')
    python.chmod(0o755)


def serve_command_line(server, driver):
    nothing = os.open(os.devnull, os.O_RDWR)
    variables = driver.session._session_instance_vars
    initial = dict(variables)
    while True:
        connection, _ = server.accept()
        # --region applies to one call only.
        variables.clear()
        variables.update(initial)
        logging.getLogger("awscli").handlers.clear()
        with connection:
            try:
                connection.sendall(bytes([answer(connection, driver)]))
            except (EOFError, OSError, ValueError):
                pass  # The caller was killed, perhaps in the middle of its request.
        for number in range(3):
            os.dup2(nothing, number)
        # Flush what is left to /dev/null, not into the next answer.
        sys.stdout = sys.stderr = None


if len(sys.argv) == 3:
    serve_api()
    sys.exit()
child = None
os.mkdir(directory)
bypass_version_manager()
if driver := command_line():
    server = listener()
    child = os.fork()
    if child == 0:
        serve_command_line(server, driver)
    server.close()
subprocess.run([sys.executable, __file__, directory, "api"], stdin=sys.stdin)
if child:
    os.kill(child, signal.SIGKILL)
shutil.rmtree(directory)
