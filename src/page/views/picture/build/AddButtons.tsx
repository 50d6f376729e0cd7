/** The buttons and the menu that add a shard, a replica or a Sentinel. */
import { ChevronDown, Plus } from 'lucide-react';
import { useT } from '../../shared/language/useT.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { notify } from '../../../store/notices.ts';
import { listMasters } from '../../../store/operationChoices.ts';
import { addReplica, addSentinel, addShard } from '../../../store/operations.ts';
import { isClusterRun } from '../../../store/run.ts';
import { useSelection } from '../../../store/selection.ts';
import { DropHead, DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import styles from './AddButtons.module.css';
import { useDeployment } from './useDeployment.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** The menu lists this many masters, and also the selected one. */
const LISTED_MAX = 12;
const PLUS = <Plus size="0.9em" aria-hidden />;

export interface AddButtonsProps {
  /** A lesson has a row of buttons. */
  readonly kind: 'menu' | 'row';
}

interface Addition {
  readonly label: string;
  readonly text: string;
  readonly hint: string;
  readonly canAdd: boolean;
  readonly add: () => Promise<boolean>;
}

export function AddButtons({ kind }: AddButtonsProps) {
  const t = useT();
  const now = useDeployment();
  const masters = now === null ? [] : listMasters(now);
  const main = useMainAddition(masters.length > 0);
  return (
    <div className={styles.buttons} data-add={kind} data-no-picture>
      {kind === 'menu' && (
        <DropMenu
          trigger={
            <>
              {PLUS}
              {t('build.add')}
            </>
          }
        >
          <DropItem
            whyNot={main.canAdd ? null : t('notices.whyNot_noMaster')}
            onSelect={() => void main.add()}
          >
            {main.label}
          </DropItem>
          <ReplicaItems masters={masters} />
        </DropMenu>
      )}
      {kind === 'row' && <AddButton {...main} />}
      {kind === 'row' && <ReplicaButton masters={masters} />}
    </div>
  );
}

/** A cluster grows by a shard, and any other deployment by a Sentinel. */
function useMainAddition(canAdd: boolean): Addition {
  const session = useSession();
  const t = useT();
  const isCluster = useRun(isClusterRun);
  const name = isCluster ? 'addShard' : 'addSentinel';
  return {
    label: t(`build.${name}`),
    text: t(isCluster ? 'build.shard' : 'build.sentinel'),
    hint: t(`build.${name}Hint`),
    canAdd,
    add: isCluster ? () => addShard(session) : () => addSentinel(session),
  };
}

function AddButton({ label, text, hint, canAdd, add }: Addition) {
  const t = useT();
  return (
    <button
      type="button"
      aria-label={label}
      aria-disabled={!canAdd || undefined}
      title={canAdd ? hint : t('notices.whyNot_noMaster')}
      onClick={() => (canAdd ? void add() : notify('whyNot_noMaster'))}
    >
      {PLUS}
      {text}
    </button>
  );
}

function MenuTitle({ text }: { readonly text: string }) {
  return (
    <>
      {PLUS}
      {text}
      <ChevronDown size="0.9em" aria-hidden />
    </>
  );
}

interface MastersProps {
  readonly masters: readonly number[];
}

function ReplicaButton({ masters }: MastersProps) {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const text = t('build.replica');
  if (masters.length > 1)
    return (
      <DropMenu label={t('build.addReplica')} trigger={<MenuTitle text={text} />}>
        <ReplicaItems masters={masters} />
      </DropMenu>
    );
  const [master = -1] = masters;
  const canAdd = master >= 0;
  const label = canAdd ? t('build.addReplicaOf', { name: nameOf(master) }) : t('build.addReplica');
  return (
    <AddButton {...{ label, text, canAdd }} hint={label} add={() => addReplica(session, master)} />
  );
}

function ReplicaItems({ masters }: MastersProps) {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const selected = useSelection(({ node }) => node);
  const listed = masters.filter((master, at) => at < LISTED_MAX || master === selected);
  return (
    <>
      {listed.map((master) => (
        <DropItem key={master} onSelect={() => void addReplica(session, master)}>
          {t('build.addReplicaOf', { name: nameOf(master) })}
        </DropItem>
      ))}
      {listed.length < masters.length && <DropHead>{t('build.selectOthers')}</DropHead>}
    </>
  );
}
