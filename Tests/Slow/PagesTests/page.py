"""Opens a cluster's page in a browser, presses its buttons by keyboard, and prints the results as JSON: page.py DIRECTORY [WIDTH,HEIGHT]."""
import json
import pathlib
import re
import subprocess
import sys
import time
import urllib.request

directory = pathlib.Path(sys.argv[1]).resolve()
driver = subprocess.Popen(["chromedriver", "--port=0"], stdout=subprocess.PIPE, text=True)
port = next(found[1] for line in driver.stdout if (found := re.search(r"successfully on port (\d+)", line)))


def ask(method, path, body=None):
    """A command of the WebDriver protocol (w3.org/TR/webdriver2)."""
    data = None if body is None else json.dumps(body).encode()
    with urllib.request.urlopen(urllib.request.Request(f"http://127.0.0.1:{port}{path}", data, method=method)) as answer:
        return json.load(answer)["value"]


try:
    chrome = {"args": ["--headless=new", "--no-sandbox", "--disable-gpu", "--window-size=1100,900"]}
    size = sys.argv[2] if len(sys.argv) > 2 else "1100,900"
    session = "/session/" + ask("POST", "/session", {"capabilities": {"alwaysMatch": {
        "browserName": "chrome", "goog:chromeOptions": chrome, "goog:loggingPrefs": {"performance": "ALL", "browser": "ALL"}}}})["sessionId"]

    def run(script, *arguments, kind="sync"):
        return ask("POST", f"{session}/execute/{kind}", {"script": script, "args": list(arguments)})

    # Reading the clipboard needs a permission. The page only writes it, which needs none.
    ask("POST", session + "/goog/cdp/execute", {"cmd": "Browser.grantPermissions", "params": {"permissions": ["clipboardReadWrite"]}})
    ask("POST", session + "/url", {"url": (directory / "index.html").as_uri()})
    # A browser window has a minimum width, so emulate the device instead.
    width, height = map(int, size.split(","))
    ask("POST", session + "/goog/cdp/execute", {"cmd": "Emulation.setDeviceMetricsOverride", "params": {
        "width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600}})
    result = {"title": run("return document.title"), "buttons": {}}

    # The page clears its notice after two seconds, which can pass between two commands on a busy machine. So record each notice as it appears.
    run("""
        const notice = document.getElementById('status');
        new MutationObserver(() => window.lastNotice = notice.textContent || window.lastNotice).observe(notice, {childList: true})""")

    def press(button):
        """Focuses a button, presses Enter, and returns the clipboard."""
        run("window.lastNotice = ''; arguments[0].focus()", button)
        enter = [{"type": "keyDown", "value": "\ue007"}, {"type": "keyUp", "value": "\ue007"}]
        ask("POST", session + "/actions", {"actions": [{"type": "key", "id": "keys", "actions": enter}]})
        until = time.monotonic() + 60
        while not run("return window.lastNotice") and time.monotonic() < until:
            time.sleep(0.02)
        return run("const done = arguments[0]; navigator.clipboard.readText().then(done)", kind="async")

    result["fits"] = run("return document.documentElement.scrollWidth <= innerWidth && innerWidth == arguments[0]", width)
    result["diagramScale"] = run("const svg = document.querySelector('svg'); return svg.clientWidth / svg.viewBox.baseVal.width")
    result["brokenWords"] = run(r"""
        return [...document.querySelectorAll('section > table code, section > p code, pre code')].flatMap(code =>
          [...code.textContent.matchAll(/\S+/g)].filter(word => {
            const range = new Range();
            range.setStart(code.firstChild, word.index);
            range.setEnd(code.firstChild, word.index + word[0].length);
            return new Set([...range.getClientRects()].filter(box => box.width).map(box => box.top)).size > 1;
          }).map(word => word[0]))""")
    result["contents"] = run("return [...document.querySelectorAll('nav a')].map(link => document.querySelector(link.hash + ' > :is(h2, strong)').textContent)")
    # Buttons in collapsed sections can only be pressed once those are open.
    run("for (const fold of document.querySelectorAll('details')) fold.open = true")
    for button in run("return [...document.querySelectorAll('button[data-file]')]"):
        name = run("return arguments[0].textContent", button).removeprefix("Copy ")
        text = press(button)
        notice = run("return window.lastNotice")
        result["buttons"][name] = "same" if text.encode() == (directory / name).read_bytes() and notice == f"Copied {name}" else text[:200]
    result["commands"] = [press(button) for button in run("return [...document.querySelectorAll('button[data-command]')]")]
    result["inlineCommands"] = [press(button) for button in run("return [...document.querySelectorAll('button[data-inline]')]")]
    # Text that overflows the diagram, and controls without an accessible name.
    result["outside"] = run("""
        const box = document.querySelector('svg').getBoundingClientRect();
        return [...document.querySelectorAll('svg text')].filter(text => {
          const at = text.getBoundingClientRect();
          return at.left < box.left || at.right > box.right || at.bottom > box.bottom;
        }).map(text => text.textContent)""")
    result["nameless"] = run("""
        return [...document.querySelectorAll('button, input, summary, svg')].filter(element =>
          !(element.textContent.trim() || element.labels?.[0]?.textContent.trim())).map(element => element.outerHTML.slice(0, 80))""")
    log = [json.loads(entry["message"])["message"] for entry in ask("POST", session + "/se/log", {"type": "performance"})]
    result["requests"] = sorted({entry["params"]["request"]["url"].rpartition("/")[2] for entry in log if entry["method"] == "Network.requestWillBeSent"})
    result["errors"] = [entry["message"] for entry in ask("POST", session + "/se/log", {"type": "browser"})]
    ask("DELETE", session)
    print(json.dumps(result))
finally:
    # The test blocks all other signals, and child processes inherit that.
    driver.kill()
