import { useState } from 'react';
import { useT } from '../../../i18n/useT.ts';
import type { RunSetup } from '../../../protocol/RunSetup.ts';
import {
  SERVER_LABELS,
  SERVER_NAMES,
  type ServerName,
} from '../../../protocol/servers/serverNames.ts';
import type { Runbook, UpgradeReport } from '../../../protocol/UpgradeReport.ts';
import { UpgradeWords } from '../../../sentences/resilience/UpgradeWords.ts';
import { requestUpgradeReport } from '../../../store/headline/requestUpgradeReport.ts';
import { nameOf } from '../../../store/nodeNames.ts';
import { commonServer } from '../../../store/nodeServers.ts';
import { useRun, isLabRun } from '../../../store/run.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from '../Tried.module.css';
import { TriedNote, TriedTitle } from '../WhatIfColumn.tsx';
import own from './Upgrade.module.css';

/** Rehearses an upgrade to the server that the user chooses. Any action in the run unmounts it. */
export function Upgrade() {
  const t = useT();
  const setup = useRun((run) => (run.isLive || isLabRun(run) ? null : run.setup));
  const current = useRun(commonServer);
  const [chosen, setChosen] = useState<ServerName | null>(null);
  const [report, setReport] = useState<UpgradeReport | null>(null);
  if (setup === null) return null;
  const choose = async (server: ServerName): Promise<void> => {
    setChosen(server);
    if (!(await requestUpgradeReport(server, setReport))) setChosen(null);
  };
  return (
    <>
      <TriedTitle>{t('safety.upgradeTitle')}</TriedTitle>
      <div className={own.servers}>
        {SERVER_NAMES.filter((server) => server !== current).map((server) => (
          <Button key={server} aria-pressed={server === chosen} onClick={() => void choose(server)}>
            {SERVER_LABELS[server]}
          </Button>
        ))}
      </div>
      {report?.to !== chosen && (
        <TriedNote>{t(chosen === null ? 'safety.upgradeHow' : 'safety.upgradeTrying')}</TriedNote>
      )}
      {report?.to === chosen && <Result report={report} setup={setup} />}
    </>
  );
}

function Result({ report, setup }: { readonly report: UpgradeReport; readonly setup: RunSetup }) {
  const words = new UpgradeWords(report, setup, nameOf, useT());
  const { verdict, runbook, rollout } = report;
  return (
    <>
      <div className={styles.row}>
        <p data-bad={verdict === 'failed' || undefined}>
          <strong>{words.verdict}</strong>
        </p>
        {words.obstacles.map((text) => (
          <p key={text}>{text}</p>
        ))}
      </div>
      {runbook !== null && <Steps runbook={runbook} words={words} />}
      {rollout !== null && (
        <div className={styles.row}>
          <p data-bad={rollout.result.verdict === 'failed' || undefined}>
            {words.rollout(rollout)}
          </p>
        </div>
      )}
    </>
  );
}

function Steps({ runbook, words }: { readonly runbook: Runbook; readonly words: UpgradeWords }) {
  return (
    <>
      <ol>
        {runbook.steps.map((step, at) => (
          <li key={step.kind} className={own.step}>
            <p>
              <strong>{at + 1}.</strong> {words.step(step, runbook)}
            </p>
            <pre>{words.actions(step).join('\n')}</pre>
            {step.crashes.map((crash) => (
              <TriedNote key={crash.moment}>{words.crash(crash)}</TriedNote>
            ))}
          </li>
        ))}
      </ol>
      <p className={own.step}>{words.rollback(runbook)}</p>
      <TriedNote>{words.caveats(runbook).join(' ')}</TriedNote>
    </>
  );
}
