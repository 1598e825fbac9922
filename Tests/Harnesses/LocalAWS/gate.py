"""Evaluates each request to the local API against the IAM policy of its caller.

The session token names the caller, in fields separated by `|`:

    operator|LOG|POLICY|...   the policies in these files
    node|LOG|INSTANCE         the role that the instance got from its launch template
    file|PATH                 the token that is in this file

Any other token belongs to a test that prepares or inspects the account, which may do anything. A denied call gets AccessDenied, and a line
in the file LOG, so that it is noticed even if the caller ignores the error. With the prefix `ask-`, a call is only evaluated.
"""
import functools
import io
import json
import os
import pathlib
import re
import threading
from collections.abc import Callable, Iterable
from typing import Any

import calls
import lifecycle_manager
import listings
from account import Account
from policy import Json, is_allowed

Application = Callable[[dict[str, Any], Any], Iterable[bytes]]

# moto has no AWS managed policies, unless it loads all of them for every account.
MANAGED_POLICY = {
    "GetPolicy": "<Policy><DefaultVersionId>v1</DefaultVersionId></Policy>",
    "GetPolicyVersion": "<PolicyVersion><Document>%7B%7D</Document></PolicyVersion>",
}


@functools.lru_cache(maxsize=64)
def read_statements(path: str, _modified: int) -> list[Json]:
    return json.loads(pathlib.Path(path).read_text())["Statement"]


def denials(call: calls.Call, kind: str, names: list[str], account: Account) -> set[str]:
    if kind == "node":
        home = account.home_of(names[0])
        statements = home.statements_of(names[0])
        caller = {"ec2:SourceInstanceARN": f"arn:aws:ec2:{home.region}:{home.number}:instance/{names[0]}"}
    else:
        statements, caller = [statement for path in names for statement in read_statements(path, os.stat(path).st_mtime_ns)], {}
    denied = set()
    for request in calls.requests(call, account):
        request.context = account.context(request.resource) | request.context | caller
        if not is_allowed(statements, request):
            denied.add(f"{kind} is not authorized to perform {request.action} on {request.resource}, for {call.operation}")
    return denied


def refuse(environ: dict[str, Any], respond: Any, service: str, code: str, message: str) -> list[bytes]:
    """Answers with an error in the service's protocol."""
    if "HTTP_X_AMZ_TARGET" in environ or service == "dlm":
        respond("400 Bad Request", [("Content-Type", "application/json")])
        return [json.dumps({"__type": code, "message": message}).encode()]
    error = f"<Error><Code>{code}</Code><Message>{message}</Message></Error>"
    respond("403 Forbidden", [("Content-Type", "text/xml")])
    envelopes = {"ec2": f"<Response><Errors>{error}</Errors></Response>", "s3": error}
    return [envelopes.get(service, f"<ErrorResponse>{error}</ErrorResponse>").encode()]


def guarded(moto: Application, changes: str | None) -> Application:
    from backends import copy_account
    from moto.iam.models import get_account_id_from

    # Tests share an account, and moto fails with status 500 if one request changes a dictionary while another iterates over it.
    lock = threading.Lock()

    def note(account: str, environ: dict[str, Any], body: bytes) -> None:
        if changes:
            listings.note_request(changes, account, environ, body)

    def application(environ: dict[str, Any], respond: Any) -> Iterable[bytes]:
        if accounts := re.fullmatch(r"/copy-account/(\d{12})/(\d{12})", environ["PATH_INFO"]):
            copy_account(*accounts.groups())
            note(accounts[2], {"REQUEST_METHOD": "PUT"}, b"")
            respond("200 OK", [])
            return []
        signature = re.search(r"Credential=([^/]+)/\d+/([^/]+)/([^/]+)/", environ.get("HTTP_AUTHORIZATION", ""))
        if not signature:
            return moto(environ, respond)
        key, region, service = signature.groups()
        account = Account(key if re.fullmatch(r"\d{12}", key) else get_account_id_from(key), region)
        environ["HTTP_X_MOTO_ACCOUNT_ID"] = account.number
        token = environ.get("HTTP_X_AMZ_SECURITY_TOKEN", "")
        if token.startswith("file|"):
            token = pathlib.Path(token.removeprefix("file|")).read_text().strip()
        is_asking = token.startswith("ask-")
        kind, log, *names = token.removeprefix("ask-").split("|") if "|" in token else ("", "")
        body = environ["wsgi.input"].read(int(environ.get("CONTENT_LENGTH") or 0))
        environ["wsgi.input"] = io.BytesIO(body)
        operation = ""
        if kind:
            try:
                call = calls.parse(service, environ, body)
                with lock:
                    operation, denied = call.operation, denials(call, kind, names, account)
            except Exception as error:
                denied = {f"could not evaluate a call of {service} {operation}: {error!r}"}
            if denied:
                with open(log, "a") as file:
                    file.writelines(f"{line}\n" for line in sorted(denied))
                return refuse(environ, respond, service, "UnauthorizedOperation" if service == "ec2" else "AccessDenied", min(denied))
        if is_asking:
            return refuse(environ, respond, service, "DryRunOperation", "The call would have been allowed.")
        if service == "dlm":
            if (answer := lifecycle_manager.answer(account, environ, body)) is None:
                return refuse(environ, respond, service, "ResourceNotFoundException", "The policy does not exist.")
            respond("200 OK", [("Content-Type", "application/json")])
            return [json.dumps(answer).encode()]
        if service == "iam" and b"iam%3A%3Aaws%3Apolicy" in body and (name := re.search(rb"Action=(\w+)", body)[1].decode()) in MANAGED_POLICY:
            respond("200 OK", [("Content-Type", "text/xml")])
            return [f"<{name}Response><{name}Result>{MANAGED_POLICY[name]}</{name}Result></{name}Response>".encode()]
        try:
            with lock:
                return moto(environ, respond)
        finally:
            note(account.number, environ, body)

    return application
