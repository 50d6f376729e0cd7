const { Cluster } = require('ioredis');
const { startCluster } = require('slotscope');

test('an order survives resharding and a planned failover', async () => {
  const world = await startCluster({ fastForward: true }); // no timer of the client matters here
  const redis = new Cluster(world.nodes);
  try {
    await redis.set('order', '1');
    const master = await world.addNode();
    const replica = await world.addNode({ replicaOf: master });

    await world.moveSlot('order', master, { halfway: true });
    expect(await redis.get('order')).toBe('1'); // after an ASK redirection
    await world.moveSlot('order', master);
    await world.failover(replica);
    await world.settled();

    expect(await redis.get('order')).toBe('1');
    expect(await world.lost()).toEqual([]);
  } finally {
    redis.disconnect();
    await world.close();
  }
}, 30_000);
