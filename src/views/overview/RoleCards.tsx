import { hueOfNode } from '../chart/hueOf.ts';
import styles from './RoleCards.module.css';

export interface RoleCard {
  /** The heading above the card. */
  readonly title: string;
  /** The node that the card describes and takes its colour from, or -1 if there is none. */
  readonly node: number;
  readonly name: string;
  readonly look: 'master' | 'replica' | 'suspected' | 'down' | 'empty';
  readonly caption: string;
}

/** Cards that show the nodes' roles. They replace the slot bar in deployments without Cluster. */
export function RoleCards({ cards }: { readonly cards: readonly RoleCard[] }) {
  return (
    <ul className={styles.cards}>
      {cards.map(({ title, node, name, look, caption }) => (
        <li key={`${title}/${name}`} data-look={look} style={hueOfNode(node)}>
          <span>{title}</span> <b>{name}</b> <span>{caption}</span>
        </li>
      ))}
    </ul>
  );
}
