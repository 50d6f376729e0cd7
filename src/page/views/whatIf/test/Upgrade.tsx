import { hasUnlikeRestart } from '../../../../analysis/runs/resilience/restarts/guessedIn.ts';
import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import type { TestedRun } from '../../../../model/protocol/FileCheck.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import {
  SERVER_LABELS,
  SERVER_NAMES,
  type ServerName,
} from '../../../../model/protocol/servers/serverNames.ts';
import type { Runbook, UpgradeReport } from '../../../../model/protocol/UpgradeReport.ts';
import { UpgradeWords } from '../../../../text/sentences/resilience/UpgradeWords.ts';
import { requestUpgradeReport } from '../../../store/headline/requestUpgradeReport.ts';
import { twinOf, type Test } from '../../../store/test/test.ts';
import { Button } from '../../../ui/Button.tsx';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './Test.module.css';

/** Rehearses an upgrade to the server that the user chooses. */
export function Upgrade({ test, run }: { readonly test: Test; readonly run: TestedRun }) {
  const workspace = useWorkspace();
  const t = useT();
  const [chosen, setChosen] = useState<ServerName | null>(null);
  const [report, setReport] = useState<UpgradeReport | null>(null);
  if (run.isBroken) return <p>{t('test.upgradeBroken')}</p>;
  if (hasUnlikeRestart(run.setup)) return <p>{t('test.upgradeUnlike')}</p>;
  if (test.name !== '' && twinOf(test)?.isExact !== true) return <p>{t('test.upgradeInexact')}</p>;
  const choose = async (server: ServerName): Promise<void> => {
    setChosen(server);
    if (!(await requestUpgradeReport(workspace, run, server, setReport))) setChosen(null);
  };
  return (
    <>
      <div className={styles.actions}>
        {SERVER_NAMES.map((server) => (
          <Button key={server} aria-pressed={server === chosen} onClick={() => void choose(server)}>
            {SERVER_LABELS[server]}
          </Button>
        ))}
      </div>
      {report?.to === chosen ? (
        <Result report={report} setup={run.setup} />
      ) : (
        <p>{t(chosen === null ? 'safety.upgradeHow' : 'safety.upgradeTrying')}</p>
      )}
    </>
  );
}

function Result({ report, setup }: { readonly report: UpgradeReport; readonly setup: RunSetup }) {
  const words = new UpgradeWords(report, setup, (node) => nameAt(setup.processes, node), useT());
  const { verdict, runbook, rollout } = report;
  return (
    <>
      <h4 data-bad={verdict === 'failed' || undefined}>{words.verdict}</h4>
      {words.obstacles.map((text) => (
        <p key={text}>{text}</p>
      ))}
      {runbook !== null && <Steps runbook={runbook} words={words} />}
      {rollout !== null && (
        <p data-bad={rollout.result.verdict === 'failed' || undefined}>{words.rollout(rollout)}</p>
      )}
    </>
  );
}

function Steps({ runbook, words }: { readonly runbook: Runbook; readonly words: UpgradeWords }) {
  return (
    <>
      <ol>
        {runbook.steps.map((step) => (
          <li key={step.kind}>
            {words.step(step, runbook)}
            <pre>{words.actions(step).join('\n')}</pre>
            {step.crashes.map((crash) => (
              <p key={crash.moment}>{words.crash(crash)}</p>
            ))}
          </li>
        ))}
      </ol>
      <p>{words.rollback(runbook)}</p>
      <p>{words.caveats(runbook).join(' ')}</p>
    </>
  );
}
