export const english = {
  ask: 'Ask a question',
  filters: 'Subjects',
  filter_all: 'Most asked',
  filter_replication: 'Replication',
  filter_sentinel: 'Sentinel',
  filter_cluster: 'Cluster',
  filter_persistence: 'Persistence',
  filter_memory: 'Memory',
  filter_myths: 'Myths',
  results: 'Search results',
  passages: 'In the guide and the manual',
  client: 'Client',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly questions: typeof english;
  }
}
