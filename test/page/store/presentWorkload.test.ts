import { expect, onTestFinished, test } from 'vitest';
import { workloadWith } from '../../../src/page/store/presentWorkload.ts';
import { DEFAULT_RUN } from '../../support/defaultRun.ts';
import { workspace } from '../../support/workspace.ts';

test('workload changes during the run are kept, except the address', () => {
  const before = workspace.session.state;
  onTestFinished(() => workspace.session.setState(before, true));
  expect(workloadWith(workspace.session, true)).toBeNull();

  const { workload } = DEFAULT_RUN;
  workspace.session.setState({ setup: DEFAULT_RUN });
  expect(workloadWith(workspace.session, true)).toEqual({ ...workload, fixedAddress: true });

  const set = (atUs: number, clients: number) =>
    ({
      atUs,
      input: { type: 'workload.set', workload: { ...workload, clients, fixedAddress: true } },
    }) as const;
  const branch = { id: 0, inputs: [set(5, 3), set(50, 4)] };
  workspace.session.setState({
    transport: { ...before.transport, branch: 0, nowUs: 10 },
    branches: [branch] as unknown as typeof before.branches,
  });
  expect(workloadWith(workspace.session, false)).toEqual({ ...workload, clients: 3 });
});
