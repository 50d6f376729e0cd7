import pytest
from redis.cluster import ClusterNode, RedisCluster
from redis.exceptions import ResponseError


def connect(world):
    return RedisCluster(startup_nodes=[ClusterNode("127.0.0.1", port) for port in world.ports])


def test_an_order_outlives_its_master(world):
    redis = connect(world)
    redis.set("order", "1")
    world.order("SETTLED")
    world.order("KILL", world.order("OWNER", "order")["port"])
    world.order("ADVANCE", 5000)

    assert redis.get("order") == b"1"
    assert world.order("LOST") == []
    assert world.order("ATRISK") == []


def test_a_full_server_refuses(world):
    redis = connect(world)
    world.order("ERROR", "SET", "OOM command not allowed")

    with pytest.raises(ResponseError, match="command not allowed"):
        redis.set("order", "1")
    assert redis.get("order") is None
