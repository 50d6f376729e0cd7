import { expect, test } from 'vitest';
import { setupOf } from '../../../../src/model/formats/lessons/setupOf.ts';
import { unwrapOrThrow } from '../../../../src/model/formats/InputError.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';
import { playSegments } from '../../../../src/page/store/time/playSegments.ts';
import { LocalHost } from '../../../../tools/build/site/LocalHost.ts';
import { workspace } from '../../../support/workspace.ts';

const END_US = 1_000_100;

test.each([true, false])(
  'the playback ends at its last segment (skipped: %s)',
  async (isSkipped) => {
    const host = new LocalHost();
    void connectHost(workspace, host);
    const setup = setupOf({ name: 'skip', world: { kind: 'replication' } });
    const run = await workspace.ask('run.open', { setup, inputs: [], atUs: 1_000_000 });
    workspace.open(unwrapOrThrow(run), 'visit');

    const played = playSegments(workspace, [{ name: 'pass', untilUs: END_US, seconds: 5 }]);
    // The skip arrives before the host has reported that the playback began.
    if (isSkipped) void workspace.ask('transport.seek', { atUs: END_US });
    await played;
    host.terminate();

    expect(host.host.session?.transport).toMatchObject({ nowUs: END_US, playing: false });
  },
);
