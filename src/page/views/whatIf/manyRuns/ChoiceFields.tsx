import { useT } from '../../shared/language/useT.ts';
import { CHOICES_MAX, LINE_CHARS_MAX } from '../../../../model/formats/questions/Question.ts';
import { factorsOf, withFactors } from '../../../../model/formats/questions/factors.ts';

import { editQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { Remove, type FieldsProps } from './fields.tsx';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './Runs.module.css';

/**
 * Examples of the settings that an experiment can compare. All simulator-only settings appear here,
 * because they are not Redis directives.
 */
const EXAMPLES = [
  'cluster-node-timeout 5000',
  'server valkey-9.1',
  'masters 5; replicas 2',
  'mode sentinel; sentinels 5; quorum 3',
  'down-after-milliseconds 5000',
  'failover-timeout 10000',
  'sites 2; site-latency 10; S3 in site 3',
  'latency 10; replication-delay 200; fault-length 5',
  'duration 10 min; failure-interval 6 h',
  'WAIT 1 500',
  'library ioredis; client-timeout 2000',
  'clients 20; rate 1000; reads 80',
  'keys 50000; value-bytes 1000; bandwidth 1000',
  'server-size small; read-from both',
  'traffic hot; hot-percent 70; queue-limit 1000',
  'ttl 60; fill-on-miss yes; large-key 100000',
];
const AS_CODE = {
  spellCheck: false,
  autoCapitalize: 'off',
  autoComplete: 'off',
  maxLength: LINE_CHARS_MAX,
} as const;

/** The choices and the shared settings as text, which is how links and files store them. */
export function ChoiceFields({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  return (
    <>
      {factorsOf(question).length === 0 ? (
        <ChoiceLines question={question} />
      ) : (
        <button
          type="button"
          className={styles.add}
          onClick={() => editQuestion(workspace, withFactors(question, []))}
          disabled={question.choices.length > CHOICES_MAX}
          title={t('runs.asTextLimit', { max: CHOICES_MAX })}
        >
          {t('runs.asText')}
        </button>
      )}
      <label className={styles.above}>
        {t('runs.settings')}
        <textarea
          {...AS_CODE}
          className={styles.code}
          rows={1}
          value={question.settings}
          onChange={({ target }) =>
            editQuestion(workspace, { ...question, settings: target.value })
          }
        />
      </label>
      <details className={styles.quiet}>
        <summary>{t('runs.settingWords')}</summary>
        <p>{t('runs.settingHelp')}</p>
        <pre>{EXAMPLES.join('\n')}</pre>
      </details>
    </>
  );
}

function ChoiceLines({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { choices } = question;
  const setChoices = (others: readonly string[]): void =>
    editQuestion(workspace, { ...question, choices: others });
  return (
    <>
      {choices.map((choice, index) => {
        const name = t('runs.choice', { number: index + 1 });
        return (
          <div key={index} className={styles.line}>
            <textarea
              {...AS_CODE}
              className={styles.code}
              rows={1}
              aria-label={name}
              placeholder={t('runs.asItIs')}
              value={choice}
              onChange={({ target }) => setChoices(choices.with(index, target.value))}
            />
            {choices.length > 1 && (
              <Remove name={name} onClick={() => setChoices(choices.toSpliced(index, 1))} />
            )}
          </div>
        );
      })}
      {choices.length < CHOICES_MAX && (
        <button
          type="button"
          className={styles.add}
          onClick={() => setChoices([...choices, choices.at(-1) ?? ''])}
        >
          {t('runs.addChoice')}
        </button>
      )}
    </>
  );
}
