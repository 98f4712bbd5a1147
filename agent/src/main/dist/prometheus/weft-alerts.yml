# Alerts for Prometheus, which reads the members as the job "weft" with the label "node": docs/3-how-to/monitoring.md has its settings.
# Name this file there under rule_files.
groups:
  - name: weft
    rules:
      - alert: WeftMemberDown
        expr: up{job="weft"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} does not answer"
          description: "Its machine or its agent is down, or it is cut off. On another member, 'weft explain {{ $labels.node }}' says since when."

      # One alert for each member, however many miss it, and none beside WeftMemberDown.
      - alert: WeftMemberDead
        expr: >-
          sum by (job, node) (label_replace(count by (job, name) (weft_member_missed{job="weft"} == 1), "node", "$1", "name", "(.*)"))
          unless on (node) up{job="weft"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Members that miss {{ $labels.node }}: {{ $value }}"
          description: "'weft explain {{ $labels.node }}' says since when, and why. Whoever is gone for good leaves the list with 'weft replace' or 'weft revoke'."

      - alert: WeftTunnelDown
        expr: weft_tunnels{job="weft", state="down"} > 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "Tunnels from {{ $labels.node }} are down although the members live: {{ $value }}"
          description: "'weft status' there says what the cause may be."

      - alert: WeftNotReady
        expr: weft_ready{job="weft"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The network interface of {{ $labels.node }} is not as it should be"
          description: "'weft status' there says why."

      - alert: WeftEnforcementFailed
        expr: weft_enforcement_failed{job="weft"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} cannot apply a revocation or the access rules"
          description: "It has cut off the members concerned, or all. The first line of 'weft status' there says why."

      # Every member warns of another's absence or wrong clock, each of which has one alert of its own.
      - alert: WeftWarning
        expr: weft_warnings{job="weft"} > 0 unless weft_warnings == sum without (code, severity) (weft_findings{code=~"agent-down|member-needed|clock-wrong"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} warns of something"
          description: "'weft status' there lists them."

      - alert: WeftClockApart
        expr: abs(weft_time_seconds{job="weft"} - timestamp(weft_time_seconds{job="weft"})) > 5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.node }} is {{ $value | humanizeDuration }} away from that of Prometheus"
          description: "Invites expire by it, and others see its times. 'timedatectl' there says whether it is kept right."

      - alert: WeftDiskNearlyFull
        expr: weft_state_available_bytes{job="weft"} < 50e6
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has {{ $value | humanize1024 }}B left for its ledger"
          description: "Make room on the disk of /var/lib/weft: without any the agent ends, though tunnels stay."

      - alert: WeftInviteExpires
        expr: min(weft_invite_expiry_timestamp_seconds{job="weft"}) - time() < 600
        for: 1m
        labels: {severity: info}
        annotations:
          summary: "An invite that nobody has used up expires in {{ $value | humanizeDuration }}"
          description: "'weft invite list' shows it. Whoever still wants to join needs a new one then."

      - alert: WeftPlaneStale
        expr: weft_plane_stale{job="weft"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} shows members as they were, not as they are"
          description: "Its control plane does not hear its source. 'weft plane' there says which, and why."

      - alert: WeftVersionsDiffer
        expr: count(count by (version) (weft_info{job="weft"})) > 1
        for: 1d
        labels: {severity: info}
        annotations:
          summary: "The members have run {{ $value }} versions of Weft for a day"
