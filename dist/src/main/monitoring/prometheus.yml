# A configuration of Prometheus for two ensembles; see docs/monitoring.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: quorate
    static_configs:
      - targets: ["zk1:7000", "zk2:7000", "zk3:7000"]
        labels:
          ensemble: production
      - targets: ["zk-test:7000"]
        labels:
          ensemble: test
