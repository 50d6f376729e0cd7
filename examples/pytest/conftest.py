import json
import re
import subprocess

import pytest
import redis


class World:
    def __init__(self, ready):
        self.ports = [int(word) for word in ready.split() if word.isdigit()]
        self.conn = redis.Redis("127.0.0.1", int(re.search(r"control=(\d+)", ready)[1]))

    def control(self, *args):
        return json.loads(self.conn.execute_command("JSON", *args))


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
    bridge.control("RESET")
    yield bridge
    print(bridge.control("REPORT"))  # pytest shows it if the test has failed
