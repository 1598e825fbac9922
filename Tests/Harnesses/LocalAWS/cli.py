"""A resident AWS CLI, of the version that this Python has: cli.py SOCKET [CHANGES]

It answers the calls of aws.c without the second that a new CLI needs to start, and exits with its parent. It reads no configuration file.
With the directory CHANGES, it repeats listings; see listings.py.
"""
import functools
import gc
import logging
import os
import socket
import sys
import types
from typing import Any

sys.dont_write_bytecode = True
import listings  # noqa: E402

# Most objects are service models that live until exit; a full collection would scan them all.
gc.set_threshold(50_000, 1_000, 1_000)
os.environ |= {"AWS_CONFIG_FILE": os.devnull, "AWS_SHARED_CREDENTIALS_FILE": os.devnull}


def command_line():
    """The AWS CLI, changed to reuse what it builds for a call."""
    from awscli import clidriver

    # Version 2 has its own botocore, which is known by this name only once awscli is imported.
    from botocore import endpoint, waiter

    sys.argv[0] = "aws"
    driver = clidriver.create_clidriver()
    driver._add_aliases = lambda *_: None
    # The local API changes state at once, so a waiter or a retry that has to wait will fail however long it sleeps.
    waiter.time = endpoint.time = types.SimpleNamespace(sleep=lambda _: None)
    logging.disable(logging.DEBUG)
    reuse_parsers(driver, clidriver)
    reuse_operation_parsers(clidriver.ServiceOperation)
    reuse_arguments(driver.session._events, clidriver.ServiceOperation)
    reuse_clients(driver.session)
    reuse_templates()
    return driver


def reuse_parsers(driver, clidriver):
    name = "create_parser" if hasattr(driver, "create_parser") else "_create_parser"
    parser = getattr(driver, name)(driver._get_command_table())
    setattr(driver, name, lambda _: parser)
    setattr(clidriver.ServiceCommand, name, functools.cache(getattr(clidriver.ServiceCommand, name)))
    # This event registers the handler of file:// arguments, which must run only once for each.
    initialize = driver._emit_session_event

    def initialize_once(arguments):
        initialize(arguments)
        driver._emit_session_event = lambda _: None

    driver._emit_session_event = initialize_once


def reuse_operation_parsers(operation: Any) -> None:
    create, add_help, parsers = operation._create_operation_parser, operation._add_help, {}

    def created(self: Any, arguments: dict[str, Any], *rest: Any) -> Any:
        key = self, tuple((argument, argument.required) for argument in arguments.values())
        if key not in parsers:
            parsers[key] = create(self, arguments, *rest)
            add_help(self, parsers[key])
        return parsers[key]

    operation._create_operation_parser, operation._add_help = created, lambda *_: None


def reuse_arguments(events, operation):
    call, create, running = operation.__call__, operation._create_argument_table, None

    def create_scoped(self):
        """Building a table registers handlers for all operations, which is harmless only if the CLI exits after this one."""
        # Version 2 loads plugins at their first event. Their own handlers are meant for all operations.
        if load_plugins := getattr(events, "_ensure_initialized", None):
            load_plugins(f"building-argument-table.{self._parent_name}.{self._name}")
        register = events.register

        def register_scoped(name, handler, *rest, **options):
            # Otherwise, each call would pass through these handlers of all operations that have run.
            if name in ("calling-command.*", "before-building-argument-table-parser"):
                name = f"{name.removesuffix('.*')}.{self._parent_name}.{self._name}"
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
    """All clients share one object of credentials, which each call fills in."""
    from botocore.config import Config

    # At idle priority, the API can get no CPU time for longer than the default of 60 seconds.
    patient = Config(read_timeout=900)
    create, clients = session.create_client, {}
    session.set_credentials("none", "none")
    credentials = session.get_credentials()

    def client(*arguments, **options):
        credentials.access_key, credentials.token = os.environ["AWS_ACCESS_KEY_ID"], os.environ.get("AWS_SESSION_TOKEN") or None
        # Versions before 2.13 ignore the variable, and would call AWS.
        options["endpoint_url"] = os.environ["AWS_ENDPOINT_URL"]
        # With an endpoint of our own, the CLI would sign for the caller's region. botocore's endpoints.json has this credential scope.
        if arguments[0] in ("iam", "route53"):
            options["region_name"] = "us-east-1"
        retries = [os.environ.get(name) for name in ("AWS_MAX_ATTEMPTS", "AWS_RETRY_MODE")]
        key = repr((arguments, options, retries, session.get_config_variable("region")))
        if key not in clients:
            clients[key] = create(*arguments, **options | {"config": patient.merge(options.get("config") or Config())})
            # Version 2 lets all clients share a list of the events whose plugins are loaded, but loads them into only one client.
            events = clients[key].meta.events
            getattr(events, "_emitter", events)._init_cache = {}
        return clients[key]

    session.create_client = client


def reuse_templates():
    """`cloudformation deploy` needs a quarter of a second to parse a template, and only reads the result."""
    from awscli.customizations.cloudformation import deploy

    if hasattr(deploy, "yaml_parse"):
        deploy.yaml_parse = functools.lru_cache(maxsize=32)(deploy.yaml_parse)


def answer(connection, run):
    _, descriptors, _, _ = socket.recv_fds(connection, 1, 3)
    for number, descriptor in enumerate(descriptors):
        os.dup2(descriptor, number)
        os.close(descriptor)
    with connection.makefile("rb") as request:
        cwd, count, *texts = os.fsdecode(request.read()).split("\0")[:-1]
    arguments, environment = texts[: int(count)], dict(text.split("=", 1) for text in texts[int(count) :])
    sys.stdout, sys.stderr = (open(number, "w", closefd=False) for number in (1, 2))
    os.chdir(cwd)
    return run(arguments, environment)


def run_call(driver, arguments, environment):
    for name in os.environ.keys() - environment.keys():
        del os.environ[name]
    os.environ.update({name: value for name, value in environment.items() if os.environ.get(name) != value})
    try:
        status = driver.main(arguments)
    except SystemExit as exit:
        status = exit.code or 0
    sys.stdout.flush()
    sys.stderr.flush()
    return int(status) & 255


def serve(server, driver):
    parent, run = os.getppid(), functools.partial(run_call, driver)
    if len(sys.argv) > 2:
        run = listings.repeating(sys.argv[2], run)
    nothing = os.open(os.devnull, os.O_RDWR)
    variables = driver.session._session_instance_vars
    initial, agent = dict(variables), driver.session.user_agent_extra
    while os.getppid() == parent:
        try:
            connection, _ = server.accept()
        except TimeoutError:
            continue
        # --region applies to one call only.
        variables.clear()
        variables.update(initial)
        # Each call appends to the User-Agent header, which would outgrow the server's limit.
        driver.session.user_agent_extra = agent
        logging.getLogger("awscli").handlers.clear()
        with connection:
            try:
                connection.sendall(bytes([answer(connection, run)]))
            except (EOFError, OSError, ValueError):
                pass  # The caller was killed, perhaps in the middle of its request.
        for number in range(3):
            os.dup2(nothing, number)
        # Flush what is left to /dev/null, not into the next answer.
        sys.stdout = sys.stderr = None


listener = socket.socket(socket.AF_UNIX)
listener.bind(sys.argv[1])
listener.listen(64)
listener.settimeout(1)
serve(listener, command_line())
