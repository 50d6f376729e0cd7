/** The names of factors, and the sentences of `describeFindings.ts`. */
export const factorsEnglish = {
  factor_clusterNodeTimeout: 'node timeout',
  factor_downAfterMilliseconds: 'down-after time',
  factor_failoverTimeout: 'failover timeout',
  factor_masters: 'number of masters',
  factor_replicas: 'number of replicas',
  factor_sentinels: 'number of Sentinels',
  factor_quorum: 'quorum',
  factor_sites: 'number of sites',
  factor_latency: 'network latency',
  factor_siteLatency: 'RTT between sites',
  factor_replicationDelay: 'replication delay',
  factor_faultLength: 'fault length',
  factor_rate: 'command rate',
  factor_reads: 'percentage of reads',
  factor_clients: 'number of clients',
  factor_clientTimeout: 'client timeout',
  factor_library: 'client library',
  factor_valueBytes: 'value size',
  factor_keys: 'number of keys',
  factor_server: 'server',

  durationSeries: '{{factor}} {{time}}',
  durationCondition: 'with the {{factor}} at {{time}}',
  settingValue: 'value of {{name}}',
  someOfRuns: '{{some}} of {{runs}} runs',
  finding_secondRises: 'each second of {{factor}} adds about {{amount}} to {{metric}}.',
  finding_secondFalls: 'each second of {{factor}} reduces {{metric}} by about {{amount}}.',
  finding_timeRises: 'each {{step}} of {{factor}} adds about {{amount}} to {{metric}}.',
  finding_timeFalls: 'each {{step}} of {{factor}} reduces {{metric}} by about {{amount}}.',
  finding_amountRises: 'raising the {{factor}} by {{step}} adds about {{amount}} to {{metric}}.',
  finding_amountFalls: 'raising the {{factor}} by {{step}} reduces {{metric}} by about {{amount}}.',
  finding_above:
    'no run had {{event}} while the {{factor}} was {{from}} or less. At {{to}}, {{some}} of {{runs}} runs did.',
  finding_below:
    'no run had {{event}} while the {{factor}} was {{from}} or more. At {{to}}, {{some}} of {{runs}} runs did.',
  finding_rises:
    '{{metric}} grows with the {{factor}}, from {{low}} at {{from}} to {{high}} at {{to}}.',
  finding_risesPlain: '{{metric}} tends to grow with the {{factor}}.',
  finding_falls:
    '{{metric}} falls as the {{factor}} grows, from {{high}} at {{to}} to {{low}} at {{from}}.',
  finding_fallsPlain: '{{metric}} tends to fall as the {{factor}} grows.',
  finding_differs:
    '{{metric}} depends on the {{factor}}: {{low}} with {{from}}, and {{high}} with {{to}}.',
  finding_differsPlain:
    '{{metric}} depends on the {{factor}}, and tends to be lower with {{from}} than with {{to}}.',
  finding_none: 'the {{factor}} makes no clear difference to {{metric}}.',
  finding_typical:
    'the {{factor}} makes little difference to {{metric}} in these runs, but so few seeds can miss an outcome that occurs in up to {{percent}} % of runs.',
  finding_identical:
    'the {{factor}} changed nothing: each seed gave the same result at every value.',
  finding_moreSeeds: 'more seeds are needed to tell whether the {{factor}} changes {{metric}}.',
  findingWhere: '{{condition}}, {{text}}',
  findingAtRisk:
    'Writes were still at risk at the end of {{some}} of {{runs}} runs, and are not counted as lost. Only a repair or an operator would decide whether they are lost.',
  unrecoveredAll_one: 'the clients did not recover.',
  unrecoveredAll_other: 'the clients did not recover in any of the {{runs}} runs.',
  unrecoveredSome: 'the clients did not recover in {{some}} of {{runs}} runs.',
  unrecoveredChoice_one: 'the clients did not recover in the run {{condition}}.',
  unrecoveredChoice_other:
    'the clients did not recover in {{some}} of {{runs}} runs {{condition}}.',
  unrecoveredUnchanged: 'with the current settings',
  unrecoveredShare: '{{some}} of {{runs}} {{condition}}',
  unrecoveredRange: 'The runs without recovery range from {{least}} to {{most}}.',
  unrecoveredWhen: 'when {{case}}, {{text}}',
  unrecoveredCount: 'In those runs, {{metric}} covers only the time until the run was stopped.',
  unrecoveredCell: 'no recovery in {{some}} of {{runs}} runs',

  variedCase_stall: 'the sites are partitioned',
  variedCase_freeze: 'a master freezes',
  variedCase_cutOff: 'a master is partitioned',
  variedCaseSplit: 'a master is partitioned with some clients',
  variedCase_blackout: 'all machines lose power',
  variedCase: '{{faults}}, with the repair moved by fault-length',

  error_waitTooLong:
    'In an experiment, {{name}} can be at most {{max}}, which is one day, but it is {{given}}.',
  error_rateOfTraffic: 'Traffic needs a rate of at least 1, because it does not wait for replies.',
  error_sameFactor: 'Both factors are {{name}}. Choose two settings.',
  error_sameValue: '“{{line}}” repeats a value of its factor.',
  error_notOneSetting: '“{{line}}” must be one setting with one value.',
  error_needsRepair:
    'fault-length needs cases with exact times that end with a repair, as in “0 pause A; 3 resume A”.',
  error_durationNotWithin: '{{name}} must be from {{min}} to {{max}} {{unit}}, not “{{given}}”.',
} as const;
