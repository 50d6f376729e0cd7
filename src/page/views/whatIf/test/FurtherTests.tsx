import { useMemo, useState, type ReactNode } from 'react';
import {
  builtInQuestion,
  deployedBy,
  listTopics,
} from '../../../../analysis/runs/experiments/builtInQuestions.ts';
import {
  listCommonFailures,
  RESTART_KINDS,
  type CommonFailure,
} from '../../../../analysis/runs/experiments/commonFailures.ts';
import { costOf, failureQuestion } from '../../../../analysis/runs/experiments/failureCost.ts';
import { hasRow } from '../../../../analysis/runs/experiments/failureRows.ts';
import { numberOfPasted } from '../../../files/fileNames.ts';
import { saveQuestionFile } from '../../../files/sharedQuestions.ts';
import { modeOf } from '../../../../model/formats/settings/withTopology.ts';
import { useT } from '../../shared/language/useT.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import { QUESTION_RULE } from '../../../store/maskingRules.ts';
import { useExport } from '../../shared/passwords/useExport.tsx';
import { copyText } from '../../../store/clipboard.ts';
import { openPair } from '../../../store/compare/compare.ts';
import { compareOpenRun } from '../../../store/compare/compareOpenRun.ts';
import { openVariant } from '../../../store/compare/editPair.ts';
import { askAbout } from '../../../store/manyRuns/manyRuns.ts';
import { addFailure, cellOf } from '../../../store/test/table.ts';
import { isChangedRun, type Test } from '../../../store/test/test.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import { describeFailure } from './describeFailure.ts';
import { LinkButton } from './Finding.tsx';
import styles from './Test.module.css';
import { Upgrade } from './Upgrade.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

/** The controls below the table, which add rows or lead to the detailed views. */
export function FurtherTests({ test }: { readonly test: Test }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const [dialog, setDialog] = useState<'upgrade' | 'ci' | null>(null);
  const run = test.columns[0]?.run;
  const offered = useMemo(() => (run ? listCommonFailures(run) : []), [run]);
  if (run === undefined) return null;
  const unlisted = offered.filter((failure) => !hasRow(test.failures, failure));
  const items = (failures: readonly CommonFailure[], select: typeof addFailure): ReactNode =>
    failures.map((failure) => (
      <DropItem key={failure.id} onSelect={() => select(test, failure)}>
        {describeFailure(t, test, failure)}
      </DropItem>
    ));
  const hasOwnFaults = isChangedRun(test);
  return (
    <>
      <div className={styles.actions}>
        {unlisted.length > 0 && (
          <Menu label={t('test.addFailure')}>{items(unlisted, addFailure)}</Menu>
        )}
        <Menu label={t('test.sideBySide')}>
          {items(test.failures, (...chosen) => watchSideBySide(session, ...chosen))}
          {hasOwnFaults && (
            <DropItem onSelect={() => compareOpenRun(session)}>{t('test.ownFaults')}</DropItem>
          )}
        </Menu>
      </div>
      <div className={styles.actions}>
        <Menu label={t('test.moreQuestions')} isLink>
          {topicsFor(run.setup, hasOwnFaults).map((topic) => (
            <DropItem key={topic} onSelect={() => askAbout(workspace, run.setup, topic)}>
              {t(`runs.topic_${topic}`)}
            </DropItem>
          ))}
        </Menu>
        <Menu label={t('test.rehearse')} isLink>
          {items(
            unlisted.filter(({ kind }) => RESTART_KINDS.includes(kind)),
            addFailure,
          )}
          <DropItem onSelect={() => setDialog('upgrade')}>{t('test.upgrade')}</DropItem>
        </Menu>
        <LinkButton onClick={() => setDialog('ci')}>{t('test.ci')}</LinkButton>
      </div>
      <Modal
        open={dialog !== null}
        onClose={() => setDialog(null)}
        title={t(dialog === 'ci' ? 'test.ci' : 'safety.upgradeTitle')}
        closeLabel={t('app.close')}
        width={720}
      >
        <div className={styles.findings}>
          {dialog === 'ci' ? (
            <Command test={test} setup={run.setup} />
          ) : (
            <Upgrade test={test} run={run} />
          )}
        </div>
      </Modal>
    </>
  );
}

interface MenuProps {
  readonly label: string;
  readonly isLink?: boolean;
  readonly children: ReactNode;
}

function Menu({ label, isLink, children }: MenuProps) {
  const look = isLink ? { className: styles.link } : ({ look: 'plain' } as const);
  return (
    <DropMenu {...look} align="start" trigger={label} hasChevron>
      {children}
    </DropMenu>
  );
}

/** Leaves out the questions that would replace the deployment by one of another mode. */
function topicsFor(setup: RunSetup, hasOwnFaults: boolean) {
  return listTopics(setup).filter((topic) =>
    topic === 'incident'
      ? hasOwnFaults
      : modeOf(deployedBy(builtInQuestion(topic, setup, []))) === modeOf(setup),
  );
}

/** Compares the median run with the same seed in the second column, or else on another server. */
function watchSideBySide(session: RunSession, { columns }: Test, failure: CommonFailure): void {
  const cells = columns
    .map((column) => cellOf(column, failure))
    .flatMap((one) => (one.ok ? one.value : []));
  const seed = (cells[0] && costOf(cells[0])?.medianSeed) ?? 1;
  const [first, second] = cells
    .flatMap((many) => many.runOf(0, 0, seed) ?? [])
    .map(({ setup, inputs }) => ({ setup, inputs }));
  if (first && second) openPair([first, second]);
  else if (first) void openVariant(session, first);
}

function Command({ test, setup }: { readonly test: Test; readonly setup: RunSetup }) {
  const t = useT();
  const saving = useExport(QUESTION_RULE, t('runs.saveFile'), saveQuestionFile);
  const given = test.source?.files.given;
  const names = test.name
    .split(', ')
    .map((name) => (numberOfPasted(name, t('app.pasted')) > 0 ? 'FILE' : quoted(name)));
  const command = `npx slotscope ${given ? `check ${names.join(' ')}` : 'try slotscope-question.json'}`;
  return (
    <>
      <p>{t(given ? 'test.ciFiles' : 'test.ciRun')}</p>
      <pre>{command}</pre>
      <div className={styles.actions}>
        <Button onClick={() => void copyText(command)}>{t('test.copy')}</Button>
        {!given && (
          <Button onClick={() => saving.start(failureQuestion(setup, test.failures))}>
            {t('runs.saveFile')}
          </Button>
        )}
        {saving.dialog}
      </div>
    </>
  );
}

/** Quotes a file's name for a shell. */
function quoted(name: string): string {
  return /^[\w./-]+$/.test(name) ? name : `'${name.replaceAll("'", `'\\''`)}'`;
}
