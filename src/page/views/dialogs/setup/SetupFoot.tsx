import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { CountedSetup } from '../../../../model/protocol/CountedSetup.ts';
import { setWorkload } from '../../../store/actions.ts';
import { Button } from '../../../ui/Button.tsx';
import { useBehaviour } from '../../../store/behaviourOf.ts';
import styles from './SetupDialog.module.css';
import {
  canSettle,
  hasSameNodes,
  isOnlyWorkloadChanged,
  setupOf,
  workloadOf,
  type SetupForm,
} from './setupForm.ts';
import { findProblems, warningsOf } from './setupProblems.ts';
import { clusterSize, isColdSlow, linksOf } from './setupStart.ts';
import { useSession } from '../../../store/session/context.ts';

interface FootProps {
  readonly form: SetupForm;
  readonly setup: CountedSetup;
  readonly isReplayWrong: boolean;
  readonly onChange: (part: Partial<SetupForm>) => void;
  readonly onRepeat: () => void;
  readonly onClose: () => void;
}

/**
 * The setup form's footer. It shows the form's errors or, if there are none, describes the run that
 * would start and its limitations. It also offers two alternatives to starting a new run: changing
 * only the recorded commands, or repeating the current run.
 */
export function SetupFoot(props: FootProps) {
  const session = useSession();
  const { form, setup, isReplayWrong, onChange, onRepeat, onClose } = props;
  const t = useT();
  const isInRange = findProblems(form).length === 0;
  const isRight = isInRange && !isReplayWrong;
  const wrong = isInRange ? t('setup.replayWrong') : <FirstProblem form={form} />;
  const inputCount = useBehaviour().canVarySetup ? session.inputs.length : 0;
  const total = isRight ? describeTotal(form, t) : '';
  return (
    <footer className={styles.foot}>
      <Warnings {...{ form, isRight, onChange }} />
      <output className={isRight ? styles.total : styles.wrong}>{isRight ? total : wrong}</output>
      {isRight && form.replay !== setup.workload.replay && isOnlyWorkloadChanged(form, setup) && (
        <Button
          onClick={() =>
            void setWorkload(session, workloadOf(form)).then((isSet) => isSet && onClose())
          }
        >
          {t('setup.applyWorkload')}
        </Button>
      )}
      {isRight && inputCount > 0 && (
        <Button
          whyNot={hasSameNodes(form, setup) ? null : t('setup.repeatWhyNot')}
          title={t('setup.repeatWhy', { count: inputCount })}
          onClick={onRepeat}
        >
          {t('setup.repeat')}
        </Button>
      )}
      <Button
        type="submit"
        look="strong"
        className={styles.start}
        aria-disabled={!isRight || undefined}
      >
        {t('setup.start')}
        <span className={styles.startTotal}>{total}</span>
      </Button>
    </footer>
  );
}

/** Redis's default node timeout. */
const DEFAULT_TIMEOUT = { 'cluster-node-timeout': '15000' };

function Warnings({
  form,
  isRight,
  onChange,
}: Pick<FootProps, 'form' | 'onChange'> & { readonly isRight: boolean }) {
  const t = useT();
  return (
    <>
      {warningsOf(form).map((warning) => (
        <p key={warning} className={styles.warning}>
          {t(`setup.${warning}`)}{' '}
          {warning === 'warnGossip' && (
            <Button onClick={() => onChange({ config: { ...form.config, ...DEFAULT_TIMEOUT } })}>
              {t('setup.takeDefault')}
            </Button>
          )}
        </p>
      ))}
      {isRight && form.isCold && canSettle(form) && isColdSlow(form) && (
        <p className={styles.warning}>
          {t('setup.warnCold', { links: formatInteger(linksOf(form)) })}
        </p>
      )}
    </>
  );
}

function describeTotal(form: SetupForm, t: T): string {
  const { masters, replicasPerMaster, emptyNodes, sentinels: monitors } = setupOf(form).topology;
  const count = masters * (1 + replicasPerMaster) + emptyNodes;
  const sentinels = monitors?.count ?? 0;
  if (form.mode === 'cluster') return t('setup.total', { count });
  const servers = t('setup.servers', { count });
  return sentinels === 0 ? servers : `${servers}, ${t('setup.watchers', { count: sentinels })}`;
}

function FirstProblem({ form }: { readonly form: SetupForm }) {
  const t = useT();
  const [first] = findProblems(form);
  if (!first) return null;
  if (first.name === 'nodes')
    return t('setup.tooManyNodes', { given: clusterSize(form), max: first.max });
  const key = first.name.includes('-') ? `cfg_${first.name.replaceAll('-', '_')}` : first.name;
  const label = t(`setup.${key}` as 'setup.masters');
  const { min, max, decimals = 0 } = first;
  return t(decimals > 0 ? 'setup.outOfRangeDecimal' : 'setup.outOfRange', { label, min, max });
}
