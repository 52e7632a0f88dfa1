apiVersion: v2
name: quorate
description: A coordination service for distributed systems, compatible with Apache ZooKeeper
type: application
version: 0.7.0
appVersion: "0.7.0"
# The ordinals of a StatefulSet start at 1, and its pods have their ordinal as a label.
kubeVersion: ">=1.28.0-0"
keywords:
  - zookeeper
  - coordination
