import pytest
from redis.cluster import ClusterNode, RedisCluster
from redis.exceptions import ResponseError


def connect(world):
    return RedisCluster(startup_nodes=[ClusterNode("127.0.0.1", port) for port in world.ports])


def test_an_order_survives_a_failover(world):
    redis = connect(world)
    redis.set("order", "1")
    world.control("SETTLED")
    world.control("KILL", world.control("OWNER", "order")["port"])
    world.control("ADVANCE", 5000)

    assert redis.get("order") == b"1"
    assert world.control("LOST") == []
    assert world.control("ATRISK") == []


def test_a_full_server_rejects_writes(world):
    redis = connect(world)
    world.control("ERROR", "SET", "OOM command not allowed")

    with pytest.raises(ResponseError, match="command not allowed"):
        redis.set("order", "1")
    assert redis.get("order") is None
