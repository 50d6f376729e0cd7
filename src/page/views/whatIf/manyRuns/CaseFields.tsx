import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import { withoutCase } from '../../../../analysis/runs/experiments/editQuestion.ts';
import { METRIC_NAMES } from '../../../../model/formats/questions/metrics.ts';
import {
  CASES_MAX,
  NAME_CHARS_MAX,
  type Case,
} from '../../../../model/formats/questions/Question.ts';
import {
  anyNodeCases,
  defaultCase,
  defaultCases,
} from '../../../../analysis/runs/experiments/defaultCases.ts';
import { caseOfRun, deployedBy } from '../../../../analysis/runs/experiments/builtInQuestions.ts';
import { editQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { DropItem, DropMenu, DropRule } from '../../../ui/DropMenu.tsx';
import { Fold } from '../../../ui/Fold.tsx';
import { Part, Remove, type FieldsProps } from './fields.tsx';
import styles from './Runs.module.css';
import { describeCase } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';
import { metricTitle } from '../../../../text/sentences/metrics/metricTexts.ts';

const EXAMPLES = [
  '0 kill A',
  '2..8 restart A without files',
  '0 pause A',
  '12 resume A',
  '0 pause A for 12 s',
  '0 power off A',
  '5 power on A',
  '0 cut A, B/1 from all',
  '0 lose site 2',
  '5 DISK 7001 FULL',
  '9 A/1> CLUSTER FAILOVER',
  '30 heal',
  '0 kill any node',
  'fail machines every 6 h for 10 min',
];
const SEARCHES = [0, 1, 2, 3] as const;

export function CaseFields({ question }: FieldsProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const { cases } = question;
  const deployed = deployedBy(question);
  const [open, setOpen] = useState(-1);
  const add = (one: Case, isOpened = false): void => {
    setOpen(isOpened ? cases.length : -1);
    editQuestion(workspace, { ...question, cases: [...cases, one] });
  };
  const ofOpenRun = (): Case => caseOfRun(session.state.setup ?? deployed, session.inputs);
  return (
    <Part title={t('runs.happens')}>
      {cases.map((one, index) => (
        <div key={index}>
          <div className={styles.line}>
            <button
              type="button"
              className={styles.case}
              aria-expanded={index === open}
              onClick={() => setOpen(index === open ? -1 : index)}
            >
              {describeCase(t, one, question, deployed)}
            </button>
            <Remove
              name={describeCase(t, one, question, deployed)}
              onClick={() => editQuestion(workspace, withoutCase(question, index))}
            />
          </div>
          {index === open && (
            <CaseEditor
              one={one}
              onChange={(other) =>
                editQuestion(workspace, { ...question, cases: cases.with(index, other) })
              }
            />
          )}
        </div>
      ))}
      {cases.length < CASES_MAX && (
        <DropMenu
          className={styles.add}
          label={t('runs.addCase')}
          trigger={t('runs.addCase')}
          align="start"
        >
          <CommonItems question={question} deployed={deployed} onAdd={add} />
          <DropRule />
          <DropItem onSelect={() => add(ofOpenRun())}>{t('runs.openRunCase')}</DropItem>
          <DropItem onSelect={() => add(defaultCase('kill', deployed), true)}>
            {t('runs.ownCase')}
          </DropItem>
        </DropMenu>
      )}
    </Part>
  );
}

export function SearchFields({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  return (
    <Fold title={t('runs.search')} note={t(`runs.search_${SEARCHES[question.worst] ?? 0}`)}>
      <select
        aria-label={t('runs.search')}
        value={question.worst}
        onChange={({ target }) =>
          editQuestion(workspace, { ...question, worst: Number(target.value) })
        }
      >
        {SEARCHES.map((depth) => (
          <option key={depth} value={depth}>
            {t(`runs.search_${depth}`)}
          </option>
        ))}
      </select>
    </Fold>
  );
}

function CommonItems({
  question,
  deployed,
  onAdd,
}: FieldsProps & {
  readonly deployed: RunSetup;
  readonly onAdd: (one: Case) => void;
}) {
  const t = useT();
  return [...defaultCases(deployed), ...anyNodeCases(deployed)].map((one) => (
    <DropItem key={one.faults.join()} onSelect={() => onAdd(one)}>
      {describeCase(t, one, question, deployed)}
    </DropItem>
  ));
}

/** An editor for the timed faults of one fault scenario. */
function CaseEditor({
  one,
  onChange,
}: {
  readonly one: Case;
  readonly onChange: (one: Case) => void;
}) {
  const t = useT();
  const { metrics } = one;
  return (
    <div className={styles.editor}>
      <label className={styles.above}>
        {t('runs.faults')}
        <textarea
          className={styles.code}
          rows={Math.min(12, one.faults.length + 1)}
          spellCheck={false}
          autoCapitalize="off"
          value={one.faults.join('\n')}
          onChange={({ target }) => onChange({ ...one, faults: target.value.split('\n') })}
        />
      </label>
      <details className={styles.quiet}>
        <summary>{t('runs.settingWords')}</summary>
        <p>{t('runs.faultHelp')}</p>
        <pre>{EXAMPLES.join('\n')}</pre>
      </details>
      <details className={styles.quiet}>
        <summary>{t('runs.shownFigures')}</summary>
        <label className={styles.above}>
          {t('runs.caseName')}
          <input
            maxLength={NAME_CHARS_MAX}
            value={one.name}
            onChange={({ target }) => onChange({ ...one, name: target.value })}
          />
        </label>
        {METRIC_NAMES.map((metric) => (
          <label key={metric} className={styles.tick}>
            <input
              type="checkbox"
              checked={metrics.includes(metric)}
              onChange={({ target }) =>
                onChange({
                  ...one,
                  metrics: target.checked
                    ? [...metrics, metric]
                    : metrics.filter((other) => other !== metric),
                })
              }
            />
            {metricTitle(t, metric)}
          </label>
        ))}
      </details>
    </div>
  );
}
