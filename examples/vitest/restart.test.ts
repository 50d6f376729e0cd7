import { startSentinel } from 'slotscope';
import { expect, test } from 'vitest';

test('a master without persistence returns empty and wipes its replicas', async () => {
  await using world = await startSentinel({ supervisor: 'docker', config: { save: '' } });
  const master = await world.master();
  await world.command(master, 'SET', 'order', 1);

  await world.kill(master);
  await world.settled(); // waits for the restart too

  expect(await world.masters()).toEqual([master]);
  expect(await world.lost()).toMatchObject([{ key: 'order' }]);
});
