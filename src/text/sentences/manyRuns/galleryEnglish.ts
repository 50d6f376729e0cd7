/** The strings of the gallery of experiments. */
export const galleryEnglish = {
  galleryTitle: 'What do you want to find out?',
  newExperiment: 'New experiment',
  lastExperiment: 'Last experiment',
  allExperiments: 'All experiments',
  ownExperiments: 'Your experiments',

  gallery_timeout: 'How long is the outage after a crash?',
  gallery_availability: 'How much availability does a replica add?',
  gallery_throughput: 'Do more shards serve more requests?',
  gallery_gossip: 'How much gossip does a large cluster send?',
  gallery_staleReads: 'How often do replicas return old values?',
  gallery_pause: 'How long can a master freeze before a failover?',
  gallery_secondFailure: 'Does a second failure stop the cluster?',
  gallery_jepsen: 'What does Jepsen’s partition lose?',

  sourceSpecification:
    'With five masters, {{percent}} % of {{runs}} runs did not recover. The Cluster specification gives 11.1 % (1/9) for that cluster.',
  sourceJepsen:
    'As in Jepsen’s test of 2013, the master and one of its four replicas are cut off with some clients. Sentinel has since been rewritten, and these runs use the new one.',
} as const;
