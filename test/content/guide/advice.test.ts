/** A reader may follow one answer without reading the rest of the guide. */
import { expect, test } from 'vitest';
import { readDocuments } from '../../../tools/vite/siteDocuments.mjs';

const DOCUMENTS = readDocuments();

/** Steps that can lose data, each with the runbook that does the same safely. */
const RISKY_STEPS = [
  {
    step: /(enable|turn on|use both)[^.]*\bAOF|开启[^。]*AOF|`appendonly`/i,
    runbook: 'enable-aof',
  },
  { step: /`SENTINEL FAILOVER`/, runbook: 'sentinel-failover' },
  { step: /`REPLICAOF NO ONE`/, runbook: 'promote-replica' },
];

test.each(['en', 'zh'])(
  'an answer in %s links the runbook of each risky step that it names',
  (language) => {
    const answers = [...DOCUMENTS].flatMap(([path, text]) =>
      path.startsWith(`guide/${language}/answers/`) ? text : [],
    );

    const named = RISKY_STEPS.flatMap(({ step, runbook }) =>
      answers.filter((answer) => step.test(answer)).map((answer) => ({ answer, runbook })),
    );

    expect(named.length).toBeGreaterThanOrEqual(4);
    expect(
      named.filter(({ answer, runbook }) => !answer.includes(`(../runbook-${runbook}.md)`)),
    ).toEqual([]);
  },
);
