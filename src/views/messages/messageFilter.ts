/** The message list's filter, which persists while other views are shown. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

export const MESSAGE_GROUPS = ['heartbeats', 'fail', 'votes', 'replication', 'clients'] as const;
export type MessageGroup = (typeof MESSAGE_GROUPS)[number];

export interface MessageFilter {
  readonly group: MessageGroup | 'all';
  /** The sender or receiver to match, or null for any. */
  readonly node: number | null;
}

const filterStore = createStore<MessageFilter>()(() => ({ group: 'all', node: null }));

export function useMessageFilter(): MessageFilter {
  return useStore(filterStore);
}

export function filterMessages(change: Partial<MessageFilter>): void {
  filterStore.setState(change);
}
