# For 'promtool test rules': each alert comes after its time, and ends with its cause.
rule_files: [../../main/dist/prometheus/weft-alerts.yml]
evaluation_interval: 1m
tests:
  - name: one death among five fires one alert
    interval: 1m
    input_series:
      - {series: 'up{job="weft", node="e"}', values: "1 0x20"}
      - {series: 'weft_members{job="weft", node="a", status="dead"}', values: "0 1x20"}
      - {series: 'weft_warnings{job="weft", node="a"}', values: "0 1x20"}
      - {series: 'weft_findings{job="weft", node="a", code="agent-down", severity="warning"}', values: "0 1x20"}
      - {series: 'weft_member_missed{job="weft", node="a", name="e"}', values: "0 1x20"}
      - {series: 'weft_members{job="weft", node="b", status="dead"}', values: "0 1x20"}
      - {series: 'weft_warnings{job="weft", node="b"}', values: "0 1x20"}
      - {series: 'weft_findings{job="weft", node="b", code="agent-down", severity="warning"}', values: "0 1x20"}
      - {series: 'weft_member_missed{job="weft", node="b", name="e"}', values: "0 1x20"}
      - {series: 'weft_members{job="weft", node="c", status="dead"}', values: "0 1x20"}
      - {series: 'weft_warnings{job="weft", node="c"}', values: "0 1x20"}
      - {series: 'weft_findings{job="weft", node="c", code="agent-down", severity="warning"}', values: "0 1x20"}
      - {series: 'weft_member_missed{job="weft", node="c", name="e"}', values: "0 1x20"}
      - {series: 'weft_members{job="weft", node="d", status="dead"}', values: "0 1x20"}
      - {series: 'weft_warnings{job="weft", node="d"}', values: "0 1x20"}
      - {series: 'weft_findings{job="weft", node="d", code="agent-down", severity="warning"}', values: "0 1x20"}
      - {series: 'weft_member_missed{job="weft", node="d", name="e"}', values: "0 1x20"}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 20m, exp_samples: [{labels: "{}", value: 1}]}

  - interval: 1m
    input_series:
      - {series: 'up{job="weft", node="a"}', values: "1x20"}
      - {series: 'up{job="weft", node="b"}', values: "1 1 0 0 0 0 1 1 1 1"}
      # Three members miss b, which Prometheus reads, and e, which it does not.
      - {series: 'weft_member_missed{job="weft", node="a", name="b"}', values: "0 0 1 1 1 1 0 0 0 0"}
      - {series: 'weft_member_missed{job="weft", node="c", name="b"}', values: "0 0 1 1 1 1 0 0 0 0"}
      - {series: 'weft_member_missed{job="weft", node="d", name="b"}', values: "0 0 1 1 1 1 0 0 0 0"}
      - {series: 'weft_member_missed{job="weft", node="a", name="e"}', values: "0 0 1 1 1 1 0 0 0 0"}
      - {series: 'weft_member_missed{job="weft", node="c", name="e"}', values: "0 0 1 1 1 1 0 0 0 0"}
      - {series: 'weft_member_missed{job="weft", node="d", name="e"}', values: "0 0 1 1 1 1 0 0 0 0"}
    alert_rule_test:
      - {alertname: WeftMemberDown, eval_time: 2m}
      - alertname: WeftMemberDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: weft, node: b}
            exp_annotations:
              summary: b does not answer
              description: >-
                Its machine or its agent is down, or it is cut off. On another member, 'weft explain b' says since when.
      - {alertname: WeftMemberDown, eval_time: 7m}
      - {alertname: WeftMemberDead, eval_time: 2m}
      - alertname: WeftMemberDead
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, job: weft, node: e}
            exp_annotations:
              summary: "Members that miss e: 3"
              description: "'weft explain e' says since when, and why. Whoever is gone for good leaves the list with 'weft replace' or 'weft revoke'."
      - {alertname: WeftMemberDead, eval_time: 7m}

  - interval: 1m
    input_series:
      - {series: 'weft_tunnels{job="weft", node="a", state="up"}', values: "4x30"}
      - {series: 'weft_tunnels{job="weft", node="a", state="down"}', values: "0 2 2 2 2 2 0 0 0 0"}
      - {series: 'weft_ready{job="weft", node="a"}', values: "1 0 0 0 0 0 1 1 1 1"}
      - {series: 'weft_warnings{job="weft", node="a"}', values: "0 3x15 0 0 0"}
    alert_rule_test:
      - {alertname: WeftTunnelDown, eval_time: 3m}
      - alertname: WeftTunnelDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: weft, node: a, state: down}
            exp_annotations:
              summary: "Tunnels from a are down although the members live: 2"
              description: "'weft status' there says what the cause may be."
      - {alertname: WeftTunnelDown, eval_time: 7m}
      - {alertname: WeftNotReady, eval_time: 2m}
      - alertname: WeftNotReady
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: weft, node: a}
            exp_annotations:
              summary: The network interface of a is not as it should be
              description: "'weft status' there says why."
      - {alertname: WeftNotReady, eval_time: 7m}
      - {alertname: WeftWarning, eval_time: 10m}
      - alertname: WeftWarning
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: weft, node: a}
            exp_annotations:
              summary: a warns of something
              description: "'weft status' there lists them."
      - {alertname: WeftWarning, eval_time: 18m}

  # Time begins at 0 there. Clock: 30 s ahead from the second minute to the seventh.
  - interval: 1m
    input_series:
      - {series: 'weft_time_seconds{job="weft", node="a"}', values: "0 60 150 210 270 330 390 420 480 540"}
      - {series: 'weft_state_available_bytes{job="weft", node="a"}', values: "90e6 40e6x7 90e6 90e6"}
      - {series: 'weft_plane_stale{job="weft", node="a"}', values: "0 1x7 0 0"}
      - {series: 'weft_invite_expiry_timestamp_seconds{job="weft", node="a"}', values: "1e12 900x7 1e12 1e12"}
      - {series: 'weft_invite_expiry_timestamp_seconds{job="weft", node="b"}', values: "1e12x10"}
    alert_rule_test:
      - {alertname: WeftClockApart, eval_time: 3m}
      - alertname: WeftClockApart
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, job: weft, node: a}
            exp_annotations:
              summary: The clock of a is 30s away from that of Prometheus
              description: "Invites expire by it, and others see its times. 'timedatectl' there says whether it is kept right."
      - {alertname: WeftClockApart, eval_time: 7m}
      - {alertname: WeftDiskNearlyFull, eval_time: 5m}
      - alertname: WeftDiskNearlyFull
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: weft, node: a}
            exp_annotations:
              summary: a has 38.15MiB left for its ledger
              description: "Make room on the disk of /var/lib/weft: without any the agent ends, though tunnels stay."
      - {alertname: WeftDiskNearlyFull, eval_time: 9m}
      - {alertname: WeftPlaneStale, eval_time: 5m}
      - alertname: WeftPlaneStale
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: weft, node: a}
            exp_annotations:
              summary: a shows members as they were, not as they are
              description: "Its control plane does not hear its source. 'weft plane' there says which, and why."
      - {alertname: WeftPlaneStale, eval_time: 9m}
      - {alertname: WeftInviteExpires, eval_time: 6m}
      - alertname: WeftInviteExpires
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations:
              summary: An invite that nobody has used up expires in 8m 0s
              description: "'weft invite list' shows it. Whoever still wants to join needs a new one then."
      - {alertname: WeftInviteExpires, eval_time: 9m}

  - interval: 1m
    input_series:
      - {series: 'weft_info{job="weft", node="a", version="1"}', values: "1x1600"}
      - {series: 'weft_info{job="weft", node="b", version="1"}', values: "1x1600"}
      - {series: 'weft_info{job="weft", node="c", version="2"}', values: "1x1600"}
    alert_rule_test:
      - {alertname: WeftVersionsDiffer, eval_time: 23h}
      - alertname: WeftVersionsDiffer
        eval_time: 25h
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations: {summary: The members have run 2 versions of Weft for a day}

  - interval: 1m
    input_series:
      - {series: 'weft_enforcement_failed{job="weft", node="a"}', values: "0 1 0"}
    alert_rule_test:
      - {alertname: WeftEnforcementFailed, eval_time: 0m}
      - alertname: WeftEnforcementFailed
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, job: weft, node: a}
            exp_annotations:
              summary: a cannot apply a revocation or the access rules
              description: "It has cut off the members concerned, or all. The first line of 'weft status' there says why."
      - {alertname: WeftEnforcementFailed, eval_time: 2m}
