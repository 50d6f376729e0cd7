import json
import re
import subprocess

import pytest
import redis


class World:
    def __init__(self, ready):
        self.ports = [int(word) for word in ready.split() if word.isdigit()]
        self.control = redis.Redis("127.0.0.1", int(re.search(r"control=(\d+)", ready)[1]))

    def order(self, *words):
        return json.loads(self.control.execute_command("JSON", *words))


@pytest.fixture(scope="session")
def bridge():
    command = "npx --no slotscope bridge --port 0 --control-port 0".split()
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield World(process.stdout.readline())
        finally:
            process.terminate()


@pytest.fixture
def world(bridge):
    bridge.order("RESET")
    yield bridge
    print(bridge.order("REPORT"))  # pytest shows it if the test has failed
