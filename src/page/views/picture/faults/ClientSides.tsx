import type { InstanceSide } from '../../../../model/protocol/network/Partition.ts';
import { Segmented } from '../../../ui/Segmented.tsx';
import { useT } from '../../shared/language/useT.ts';
import { useRun } from '../../../store/session/context.ts';
import styles from './PartitionProposal.module.css';

interface ClientSidesProps {
  /** The label of each side's button. */
  readonly sideNames: readonly string[];
  readonly clients: readonly InstanceSide[];
  readonly onChange: (instance: number, side: InstanceSide) => void;
}

/** Chooses the side of a new partition for each instance of the clients. */
export function ClientSides({ sideNames, clients, onChange }: ClientSidesProps) {
  const t = useT();
  const sites = useRun(({ summary }) => summary?.clients.sites?.join())?.split(',');
  const options = [...sideNames.keys()].map(String).toSpliced(1, 0, 'both');
  const both = t(sideNames.length > 2 ? 'faults.allSides' : 'faults.bothSides');
  return (
    <div className={styles.clients}>
      {clients.map((side, instance) => {
        const label =
          clients.length > 1 ? t('faults.instance', { number: instance + 1 }) : t('faults.clients');
        const site = sites?.[instance];
        return (
          <div key={instance} className={styles.client}>
            <span>
              {label} {site && <small>{t('cards.site', { number: site })}</small>}
            </span>
            <Segmented
              label={label}
              options={options}
              value={String(side)}
              nameOf={(option) => sideNames[Number(option)] ?? both}
              onChange={(option) => onChange(instance, option === 'both' ? option : Number(option))}
            />
          </div>
        );
      })}
    </div>
  );
}
