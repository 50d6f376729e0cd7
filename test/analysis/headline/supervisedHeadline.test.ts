/** The headline of simulated runs that have a supervisor or a rollout. */
import { beforeAll, describe, expect, test } from 'vitest';
import { faultKindIn } from '../../../src/analysis/headline/faultKindIn.ts';
import {
  chooseHeadline,
  withoutMeasurements,
  type Headline,
} from '../../../src/analysis/headline/headline.ts';
import { situationOf } from '../../../src/analysis/headline/Situation.ts';
import { translatorFor } from '../../../src/i18n/translate.ts';
import { explainWords } from '../../../src/sentences/explainWords.ts';
import { castOf, formatHeadline } from '../../../src/sentences/headline/headlineWords.ts';
import { startWords } from '../../support/startWords.ts';
import { SupervisedRun } from '../../support/supervisedRun.ts';

beforeAll(startWords);

const K8S = 'rate 10; supervisor kubernetes';

function headlineOf(run: SupervisedRun): Headline {
  const { summary, nodes } = situationOf(run.sandbox);
  const isCluster = summary.slots !== undefined;
  const page = { selected: null, isScripted: false, formation: null };
  return chooseHeadline({ summary, nodes, isCluster, ...page, ...faultKindIn([], summary) });
}

function textOf(
  run: SupervisedRun,
  headline = headlineOf(run),
  language: 'en' | 'zh-CN' = 'en',
): string {
  const { summary, nodes } = situationOf(run.sandbox);
  return formatHeadline(headline, castOf(summary, nodes), translatorFor(language));
}

function causesOf(run: SupervisedRun): readonly string[] {
  return explainWords(situationOf(run.sandbox), null, translatorFor('en')).causes.map(
    ({ code }) => code,
  );
}

describe('a rollout', () => {
  test('has its progress, and then its outages with their cause', () => {
    const run = new SupervisedRun(K8S).do('rolling restart').wait(7);
    expect(textOf(run)).toMatch(
      /^Rolling restart: 1 of 6 pods is done\. B\/1 starts in a new pod in \d s\./,
    );
    expect(headlineOf(run).offers).toEqual([]);

    expect(textOf(run.wait(13.5))).toMatch(
      /^Writes to .* failing .* 3 of 6 pods are done\. C was stopped while it was a master\./,
    );
    expect(textOf(run.finish())).toMatch(
      /^Rolling restart finished: 6 of 6 pods are done\. Writes were unavailable 3 times, for [\d.]+ s in total, because C, B and A were stopped while they were masters\.$/,
    );
    expect(textOf(run, headlineOf(run), 'zh-CN')).toMatch(
      /^滚动重启已结束：6 个 Pod 中有 6 个已完成。写入中断了 3 次/,
    );
    expect(textOf(run.do('stop A').wait(1))).not.toContain('Rolling restart');
  });

  test('is not blamed for the outage of a master that a fault killed', () => {
    const run = new SupervisedRun('rate 10').do('rolling restart').do('pause the rollout');

    expect(textOf(run.do('kill A').wait(8))).toMatch(
      /^Rolling restart paused: 0 of 6 nodes are done\..* Writes were unavailable once, for [\d.]+ s\.$/,
    );
  });

  test('says that there was no outage only when it has finished', () => {
    const run = new SupervisedRun(K8S).do('drain A/1').wait(5.5);

    expect(textOf(run)).toBe(
      'Drain: 0 of 1 pod is done. The rollout waits for A/1, which is not ready.',
    );
    expect(textOf(run.finish())).toBe('Drain finished: 1 of 1 pod is done. There was no outage.');
  });

  test('says that it makes no progress while a node stays unready', () => {
    const run = new SupervisedRun(`${K8S}; volume ephemeral; readiness sync`);

    expect(textOf(run.do('rolling restart').wait(45))).toMatch(
      /no progress for 4\d s\. The rollout waits for C\/1, which is not ready\./,
    );
    expect(causesOf(run)).toContain('rolloutStalled');
  });

  test('begins with its losses', () => {
    const run = new SupervisedRun(`mode replication; ${K8S}; volume ephemeral`);
    const text = textOf(run.do('rolling restart').finish());

    expect(text).toMatch(/^\d+ acknowledged writes were lost\..* Rolling restart finished/);
  });
});

describe('outside a rollout', () => {
  test('a killed master is not said to stay down, and its countdown is not announced', () => {
    const run = new SupervisedRun(`mode replication; ${K8S}; appendonly yes`);
    run.do('kill A').wait(5).do('kill A').wait(1);
    const announced = (): string => textOf(run, withoutMeasurements(headlineOf(run)));
    const first = announced();

    expect(textOf(run)).toMatch(/ A is down\. Kubernetes restarts A in 1[01] s\.$/);
    expect(headlineOf(run).offers).toEqual([]);
    run.wait(2);
    expect(announced()).toBe(first);
  });

  test('a stopped master stays down, and can be restarted', () => {
    const run = new SupervisedRun(`mode replication; ${K8S}`).do('stop A').wait(3);

    expect(textOf(run)).toContain('there is no automatic failover');
    expect(headlineOf(run).offers).toEqual([{ action: 'restart', node: 0 }]);
  });

  test.each([
    [
      'memory-limit 100kb',
      'A is in a crash loop, because it exceeded its memory limit. Kubernetes restarts it in',
      'crashLoop',
    ],
    [
      'memory-limit 100kb; supervisor systemd',
      'systemd has given up on A, which kept exiting, because it exceeded its memory limit.',
      'startLimit',
    ],
    [
      'memory-limit 100kb; restart-policy never',
      'A was terminated, because it exceeded its memory limit.',
      'terminated',
    ],
  ])('%s names the reason', (settings, sentence, code) => {
    const run = new SupervisedRun(`mode replication; replicas 0; ${K8S}; ${settings}`);

    expect(textOf(run)).toContain(sentence);
    expect(causesOf(run)).toContain(code);
  });

  test('a liveness probe that ends a node is named', () => {
    const run = new SupervisedRun(`${K8S}; liveness ping every 1 s`).do('pause A/1').wait(8);

    expect(textOf(run)).toMatch(/^A\/1 is being stopped, because its liveness probe failed\./);
  });

  test('a master without replicas that came back empty is not reported as healthy', () => {
    const run = new SupervisedRun(`mode replication; replicas 0; ${K8S}; save ""`);
    const text = textOf(run.do('kill A').wait(5));

    expect(text).toContain('A restarted as a master with no data.');
    expect(text).not.toContain('links are up');
  });

  test('a deleted pod that came back as an empty node is not reported as healthy', () => {
    const run = new SupervisedRun(`${K8S}; volume ephemeral`).do('delete pod A/1').finish();

    expect(textOf(run)).toBe(
      'A/1 restarted with no data or slots, and has not rejoined the cluster. A has no replica to fail over to.',
    );
    expect(causesOf(run)).toContain('restartedEmpty');
  });

  test('a master whose files are lost is not said to have owned no slots', () => {
    const run = new SupervisedRun('rate 10; volume none').do('kill A').wait(1);

    expect(textOf(run)).toContain('A is down.');
    expect(textOf(run)).not.toContain('no key is affected');
  });
});
