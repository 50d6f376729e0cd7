/** A cluster node in a new pod lists itself at the address in its nodes.conf, unless it announces another. */
import { expect, test } from 'vitest';
import { runCheck } from '../../../../src/node/cli/check/runCheck.ts';
import { folderOf } from '../../../support/folderOf.ts';
import { readAsFiles } from '../../../support/gatherTexts.ts';

const masters = (options: string, script = 'true') => ({
  'all.yaml': `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  replicas: 3
  volumeClaimTemplates: [{ metadata: { name: data } }]
  template:
    spec:
      containers:
        - name: server
          image: redis:7.2
          command: [sh, -c, '${script}; exec redis-server "$@"', sh]
          args: [--cluster-enabled, "yes", --cluster-node-timeout, "1000", --appendonly, "yes", ${options}]
          env: [{ name: IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }]
          volumeMounts: [{ name: data, mountPath: /data }]
`,
});
const ANNOUNCES_IP = '--cluster-announce-ip, $(IP)';
const UPDATE = String.raw`[ -f nodes.conf ] && sed -i "/myself/ s/[0-9]\{1,3\}\(\.[0-9]\{1,3\}\)\{3\}/$IP/" nodes.conf`;
const HOSTNAME = '--cluster-announce-hostname, db.example';

test.each([
  [masters(ANNOUNCES_IP), 'hostname'],
  [masters(`${HOSTNAME}, --cluster-preferred-endpoint-type, hostname`), 'hostname'],
  [masters(HOSTNAME), 'ip'],
  [masters('', UPDATE), 'hostname'],
  [masters('', UPDATE.replace('myself', 'other')), 'ip'],
  [{ 'values.yaml': 'cluster: { nodes: 3, replicas: 0 }\nusePassword: true\n' }, 'hostname'],
])('the address of a replaced pod, case %#', async (files, address) => {
  const [read] = (await readAsFiles(files)).deployments;

  expect(read?.plan.groups[0]?.master.supervised?.supervision?.address).toBe(address);
});

test('writes resume after a rollout only with cluster-announce-ip, which is the fix @costly', async () => {
  const silent = await runCheck([folderOf(masters(''))], {});
  const announcing = await runCheck([folderOf(masters(ANNOUNCES_IP))], {});

  expect(silent.findings.find(({ id }) => id === 'restart-outage/db')?.fix).toMatch(
    /^Set cluster-announce-ip .* Tested/,
  );
  expect(announcing.restarts.find(({ kind }) => kind === 'rollout')?.verdict).toBe('passed');
});
