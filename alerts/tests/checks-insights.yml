# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/insights.yml
evaluation_interval: 1m
tests:
  - name: DriveFailing
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="DriveFailing",part="hardware",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &DriveFailing sum without (alertname, alertstate) (ALERTS{alertname="DriveFailing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DriveFailing
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="DriveFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="hardware"}' }]
      - expr: *DriveFailing
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *DriveFailing
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="DriveFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="hardware"}' }]

  - name: DriveWornOut
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="DriveWornOut",part="hardware",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x16 _x15 1x20'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x41 1x20'
    promql_expr_test:
      - expr: &DriveWornOut sum without (alertname, alertstate) (ALERTS{alertname="DriveWornOut", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DriveWornOut
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{check="DriveWornOut", member="abydos", thing="t.1", name="THING", severity="warning", component="hardware"}' }]
      - expr: *DriveWornOut
        eval_time: 39m # recovers
        exp_samples: []
      - expr: *DriveWornOut
        eval_time: 59m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="DriveWornOut", member="abydos", thing="t.1", name="THING", severity="warning", component="hardware"}' }]

  - name: DriveTooHot
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="DriveTooHot",part="hardware",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x16 _x15 1x20'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x41 1x20'
    promql_expr_test:
      - expr: &DriveTooHot sum without (alertname, alertstate) (ALERTS{alertname="DriveTooHot", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DriveTooHot
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{check="DriveTooHot", member="abydos", thing="t.1", name="THING", severity="warning", component="hardware"}' }]
      - expr: *DriveTooHot
        eval_time: 39m # recovers
        exp_samples: []
      - expr: *DriveTooHot
        eval_time: 59m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="DriveTooHot", member="abydos", thing="t.1", name="THING", severity="warning", component="hardware"}' }]

  - name: ServedCertificateExpiring
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="ServedCertificateExpiring",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &ServedCertificateExpiring sum without (alertname, alertstate) (ALERTS{alertname="ServedCertificateExpiring", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *ServedCertificateExpiring
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="ServedCertificateExpiring", member="abydos", thing="t.1", name="THING", severity="warning", component="services"}' }]
      - expr: *ServedCertificateExpiring
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *ServedCertificateExpiring
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="ServedCertificateExpiring", member="abydos", thing="t.1", name="THING", severity="warning", component="services"}' }]

  - name: ServedCertificateInvalid
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="ServedCertificateInvalid",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x3 _x15 1x7'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x28 1x7'
    promql_expr_test:
      - expr: &ServedCertificateInvalid sum without (alertname, alertstate) (ALERTS{alertname="ServedCertificateInvalid", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *ServedCertificateInvalid
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{check="ServedCertificateInvalid", member="abydos", thing="t.1", name="THING", severity="critical", component="services"}' }]
      - expr: *ServedCertificateInvalid
        eval_time: 26m # recovers
        exp_samples: []
      - expr: *ServedCertificateInvalid
        eval_time: 33m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="ServedCertificateInvalid", member="abydos", thing="t.1", name="THING", severity="critical", component="services"}' }]

  - name: LeaderUnstable
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="LeaderUnstable",part="members",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &LeaderUnstable sum without (alertname, alertstate) (ALERTS{alertname="LeaderUnstable", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *LeaderUnstable
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="LeaderUnstable", member="abydos", thing="t.1", name="THING", severity="warning", component="redundancy"}' }]
      - expr: *LeaderUnstable
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *LeaderUnstable
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="LeaderUnstable", member="abydos", thing="t.1", name="THING", severity="warning", component="redundancy"}' }]

  - name: ProbeFailing
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="ProbeFailing",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x4 _x15 1x8'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x8'
    promql_expr_test:
      - expr: &ProbeFailing sum without (alertname, alertstate) (ALERTS{alertname="ProbeFailing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *ProbeFailing
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{check="ProbeFailing", member="abydos", thing="t.1", name="THING", severity="critical", component="services"}' }]
      - expr: *ProbeFailing
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *ProbeFailing
        eval_time: 35m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="ProbeFailing", member="abydos", thing="t.1", name="THING", severity="critical", component="services"}' }]

  - name: ProbePathCut
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="ProbePathCut",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x4 _x15 1x8'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x8'
    promql_expr_test:
      - expr: &ProbePathCut sum without (alertname, alertstate) (ALERTS{alertname="ProbePathCut", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *ProbePathCut
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{check="ProbePathCut", member="abydos", thing="t.1", name="THING", severity="none", component="services"}' }]
      - expr: *ProbePathCut
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *ProbePathCut
        eval_time: 35m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="ProbePathCut", member="abydos", thing="t.1", name="THING", severity="none", component="services"}' }]

  - name: ProbeLosingRequests
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="ProbeLosingRequests",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x11 _x15 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x36 1x15'
    promql_expr_test:
      - expr: &ProbeLosingRequests sum without (alertname, alertstate) (ALERTS{alertname="ProbeLosingRequests", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *ProbeLosingRequests
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{check="ProbeLosingRequests", member="abydos", thing="t.1", name="THING", severity="warning", component="services", maintenance="expected"}' }]
      - expr: *ProbeLosingRequests
        eval_time: 34m # recovers
        exp_samples: []
      - expr: *ProbeLosingRequests
        eval_time: 49m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="ProbeLosingRequests", member="abydos", thing="t.1", name="THING", severity="warning", component="services", maintenance="expected"}' }]

  - name: ProbesCutOff
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="ProbesCutOff",part="watching",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &ProbesCutOff sum without (alertname, alertstate) (ALERTS{alertname="ProbesCutOff", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *ProbesCutOff
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="ProbesCutOff", member="abydos", thing="t.1", name="THING", severity="warning", component="rackwatch"}' }]
      - expr: *ProbesCutOff
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *ProbesCutOff
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="ProbesCutOff", member="abydos", thing="t.1", name="THING", severity="warning", component="rackwatch"}' }]
