import { expect, test } from 'vitest';
import { readAsFiles } from '../../support/gatherTexts.ts';

async function problemsIn(files: Record<string, string>) {
  const { deployments } = await readAsFiles(files);
  return deployments.flatMap(({ plan }) => plan.problems);
}

async function isReported(files: Record<string, string>) {
  return (await problemsIn(files)).some(({ code }) => code === 'unknownNetworkPolicy');
}

const servers = (name: string, count: number, args: string) => `kind: StatefulSet
metadata: { name: ${name}, namespace: data }
spec:
  replicas: ${count}
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers:
        - name: server
          image: redis:7.2
          args: [${args}]
          ports: [{ name: redis, containerPort: 6379 }, { name: bus, containerPort: 16379 }]
---
`;
const CLUSTER = `${servers('db', 6, '--cluster-enabled, "yes"')}kind: Namespace
metadata: { name: data, labels: { team: shop } }
---
`;
const PAIR = servers('main', 1, '') + servers('copy', 1, '--replicaof, main-0.main, "6379"');
const policy = (spec: string, kind = 'NetworkPolicy') =>
  `kind: ${kind}\nmetadata: { name: rule }\nspec: { ${spec} }\n---\n`;
const inNamespace = (labels: string) =>
  `from: [{ namespaceSelector: { matchLabels: { ${labels} } } }]`;
const byExpression = (rest: string) =>
  `from: [{ podSelector: { matchExpressions: [{ key: app, operator: ${rest} }] } }]`;

test.each([
  ['', false],
  [inNamespace('kubernetes.io/metadata.name: data'), false],
  [inNamespace('kubernetes.io/metadata.name: web'), true],
  [inNamespace('team: shop'), false],
  [inNamespace('unlisted: label'), true],
  ['from: [{ namespaceSelector: {} }]', false],
  ['from: [{ namespaceSelector: {}, podSelector: { matchLabels: { app: web } } }]', true],
  ['from: [{ ipBlock: { cidr: 203.0.113.0/24 } }]', true],
  ['from: [{ ipBlock: { cidr: 203.0.113.0/24 } }, { podSelector: {} }]', false],
  [byExpression('In, values: [web, db]'), false],
  [byExpression('In, values: [web]'), true],
  [byExpression('NotIn, values: [db]'), true],
  [byExpression('NotIn, values: ["${APP}"]'), true],
  [byExpression('Exists'), false],
  [byExpression('DoesNotExist'), true],
  [byExpression('Like, values: [db]'), true],
  ['from: [{ podSelector: { app: db } }]', true],
  [
    byExpression('NotIn, values: [db-4]').replace('app', 'statefulset.kubernetes.io/pod-name'),
    true,
  ],
  ['ports: [{ port: redis }]', true],
  ['ports: [{ port: redis }, { port: bus }]', false],
  ['ports: [{ port: redis }, { port: gossip }]', true],
  ['ports: [{ port: 6379 }, { port: 16379, protocol: UDP }]', true],
  ['ports: [{ port: 6000, endPort: 17000 }]', false],
])('a cluster with the ingress rule { %s } is reported: %s', async (rule, expected) => {
  const text = CLUSTER + policy(`podSelector: {}, ingress: [{ ${rule} }]`);
  expect(await isReported({ 'all.yaml': text })).toBe(expected);
});

const OF_MAIN = 'podSelector: { matchLabels: { app: main } }';
const EGRESS = 'podSelector: {}, policyTypes: [Egress], egress: [{ to: [{ podSelector: {} }] }';

test.each([
  [policy(`${OF_MAIN}, ingress: [{ from: [{ ${OF_MAIN} }] }]`), true],
  [policy(OF_MAIN) + policy('podSelector: {}, ingress: [{}]'), false],
  [policy('podSelector: { matchLabels: { app: copy } }'), false],
  [policy(`${EGRESS}]`), true],
  [policy(`${EGRESS}, { ports: [{ port: 53, protocol: UDP }] }]`), false],
  [policy('endpointSelector: {}, ingress: [{}]', 'CiliumNetworkPolicy'), true],
  [policy('endpointSelector: { matchLabels: { app: web } }', 'CiliumNetworkPolicy'), false],
])('a policy between two workloads, case %#', async (text, expected) => {
  expect(await isReported({ 'all.yaml': PAIR + text })).toBe(expected);
});

const BITNAMI = 'architecture: replication\nsentinel: { enabled: true }\n';
const VALKEY = 'valkeyConfig: appendonly yes\nreplica: { enabled: true, replicas: 2 }\n';

test.each([
  [BITNAMI, policy('podSelector: {}'), true],
  [BITNAMI, policy('podSelector: { matchLabels: { app: web } }'), false],
  [`${BITNAMI}networkPolicy: { enabled: true }`, policy('podSelector: {}'), false],
  [`${BITNAMI}extraDeploy: [{ kind: NetworkPolicy, spec: { podSelector: {} } }]`, '', true],
  [`${VALKEY}networkPolicy: { ingress: [{ ${inNamespace('team: shop')} }] }`, '', true],
  [`${VALKEY}networkPolicy: { ingress: [{ from: [{ podSelector: {} }] }] }`, '', false],
])('a policy for the pods of a chart, case %#', async (values, text, expected) => {
  expect(await isReported({ 'values.yaml': values, 'policy.yaml': text })).toBe(expected);
});
