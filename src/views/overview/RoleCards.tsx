import { hueOfNode } from '../hueOf.ts';
import styles from './RoleCards.module.css';

export interface RoleCard {
  /** Above the card. */
  readonly title: string;
  /** The node that the card names, in its colour; -1 = none. */
  readonly node: number;
  readonly name: string;
  readonly look: 'master' | 'replica' | 'doubted' | 'down' | 'empty';
  readonly caption: string;
}

/** Takes the place of the slot bar outside a cluster. */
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
