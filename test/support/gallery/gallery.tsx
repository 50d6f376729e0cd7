/**
 * A development page that shows one view with fixed data. Start `npm run dev` and open
 * /test/support/gallery/?view=timeline&theme=dark&lang=zh-CN&masters=3&replicas=1.
 */
import { Tooltip } from 'radix-ui';
import { createRoot } from 'react-dom/client';
import '../../../src/page/app/theme.css';
import { PanelPane } from '../../../src/page/app/panels/PanelPane.tsx';
import { PANELS } from '../../../src/page/app/panels/panels.ts';
import { initLanguage } from '../../../src/page/app/strings/language.ts';
import type { CountedSetup } from '../../../src/model/protocol/CountedSetup.ts';
import { expandSetup } from '../../../src/model/formats/setup/expandSetup.ts';
import { openRun } from '../../../src/page/store/actions.ts';
import { readOverdueFacts } from '../../../src/page/store/nodeFacts.ts';
import { NO_WAIT, longTrace, recordedPhases, recordedFailover } from '../traceFixtures.ts';
import { ReplayPort } from './ReplayPort.ts';
import { onTick } from '../../../src/page/store/link/frameLoop.ts';
import { workspace } from '../workspace.ts';
import { connectHost } from '../../../src/page/store/session/connectHost.ts';
import { OpenRun } from '../../../src/page/app/OpenRun.tsx';

const asked = new URLSearchParams(location.search);
const number = (name: string, otherwise: number): number => Number(asked.get(name) ?? otherwise);
document.documentElement.dataset['theme'] = asked.get('theme') ?? 'light';

const setup: CountedSetup = {
  engineVersion: 1,
  seed: 42,
  scenario: 'gallery',
  topology: {
    masters: number('masters', 3),
    replicasPerMaster: number('replicas', 1),
    emptyNodes: 0,
    start: 'formed',
  },
  config: { 'cluster-enabled': 'yes', 'cluster-node-timeout': '2000' },
  network: { latencyUs: 200, jitterUs: 50, lossPermille: 0, bandwidthBps: 0, clientLatencyUs: 200 },
  machine: 'typical',
  workload: {
    clients: 10,
    ratePerSecond: 250,
    keySpace: 1_000,
    readPercent: 50,
    valueBytes: 64,
    pipeline: 1,
    readFromReplicas: false,
    replay: null,
  },
};

/** The recorded failover phases as they would have been reported at `nowUs`. */
function failoversAt(nowUs: number) {
  const whole = recordedPhases();
  if (nowUs < whole.faultAtUs) return [];
  const reached = (atUs: number): number => (atUs <= nowUs ? atUs : -1);
  const isWon = reached(whole.wonAtUs) >= 0;
  return [
    recordedPhases({
      outcome: isWon ? 'won' : 'running',
      winner: isWon ? whole.winner : -1,
      firstPfailAtUs: reached(whole.firstPfailAtUs),
      failAtUs: reached(whole.failAtUs),
      scheduledAtUs: reached(whole.scheduledAtUs),
      startedAtUs: reached(whole.startedAtUs),
      wonAtUs: reached(whole.wonAtUs),
      spreadAtUs: reached(whole.spreadAtUs),
      writeOkAtUs: reached(whole.writeOkAtUs),
      waitingFor: isWon
        ? null
        : reached(whole.scheduledAtUs) >= 0
          ? { ...NO_WAIT, kind: 'delay', candidate: whole.winner, untilUs: whole.startedAtUs }
          : reached(whole.firstPfailAtUs) >= 0
            ? { ...NO_WAIT, kind: 'agreement', have: 1 }
            : { ...NO_WAIT, kind: 'pfail', untilUs: whole.faultAtUs + 2e6 },
    }),
  ];
}

async function show(): Promise<void> {
  const long = number('events', 0);
  const nodes = setup.topology.masters * (setup.topology.replicasPerMaster + 1);
  const events = long > 0 ? longTrace(long, nodes) : recordedFailover();
  const endUs = long > 0 ? (events.at(-1)?.atUs ?? 0) : 17_000_000;
  const port = new ReplayPort({ setup: expandSetup(setup), events, failovers: failoversAt, endUs });
  await initLanguage(asked.get('lang') ?? 'en');
  const ready = connectHost(workspace, port);
  port.start();
  await ready;
  await openRun(workspace, setup);
  port.advance(number('at', 12_000_000));
  if (asked.has('paused')) port.postMessage({ id: 0, name: 'transport.pause', payload: null });
  onTick(workspace, (timeMs) => readOverdueFacts(workspace.session, timeMs));
  for (const one of PANELS) one.startSampling?.(workspace.session);
  const panel = PANELS.find((one) => one.name === (asked.get('view') ?? 'timeline'));
  const height = asked.get('height') ?? '100vh';
  const root = document.getElementById('root');
  if (root === null || panel === undefined) return;
  createRoot(root).render(
    <OpenRun workspace={workspace}>
      <Tooltip.Provider>
        <main style={{ height }}>
          <PanelPane panel={panel} />
        </main>
      </Tooltip.Provider>
    </OpenRun>,
  );
}

void show();
