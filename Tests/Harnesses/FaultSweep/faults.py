"""What can happen to a call."""
import dataclasses

import inventory
from call import Call
from world import Answer, State, World

FAULTS = ["fails", "unlisted", "expires", "killed"]


def error(call: Call, state: State, code: str, message: str) -> Answer:
    """An error in the words of the call's program."""
    if call.words[0] != "aws":
        return Answer(state, 1 if call.words[0] == "terraform" else 255, errors=f"Error: {code}: {message}\n".encode())
    operation = call.words[2].title().replace("-", "")
    return Answer(state, 254, errors=f"\nAn error occurred ({code}) when calling the {operation} operation: {message}\n".encode())


def failure(call: Call, state: State) -> Answer:
    return error(call, state, "InternalError", "An internal error has occurred.")


def expiry(call: Call, state: State) -> Answer:
    return error(call, state, "ExpiredToken", "The security token included in the request is expired")


def unlisted(call: Call, state: State, start: State, world: World) -> Answer | None:
    """The answer if AWS does not know of the cluster's resources yet, or None if that makes no difference to the call."""
    if call.words[0] != "aws":
        return None
    service, operation = call.words[1:3]
    if service == "ssm":
        codes = {"get-command-invocation": "InvocationDoesNotExist", "get-parameter": "ParameterNotFound", "send-command": "InvalidInstanceId"}
        if operation in codes:
            return error(call, state, codes[operation], "")
        empty = b'{"InstanceInformationList": []}' if call.wants_json else b""
        return Answer(state, output=empty) if operation == "describe-instance-information" else None
    if operation.startswith(("describe-", "get-", "list-")):
        empty, true = world.answer(call, world.blank), world.answer(call, state)
        return dataclasses.replace(empty, state=state, denials="") if (empty.status, empty.output) != (true.status, true.output) else None
    # A change can fail like this only for a new resource (EC2 API reference, "Eventual consistency"). A waiter would ask again.
    codes = {"i": "InvalidInstanceID", "sg": "InvalidGroup", "snap": "InvalidSnapshot", "vol": "InvalidVolume"}
    for found in inventory.EC2_ID.finditer(str(call) if service == "ec2" and operation != "wait" else ""):
        if found[1] in codes and inventory.masked(found[0], start.inventory) != found[0]:
            return error(call, state, f"{codes[found[1]]}.NotFound", f"The ID '{found[0]}' does not exist")
    return None
