apiVersion: v2
name: weir
description: The Weir operator, which manages warehouses, compute clusters and their content.
type: application
version: 0.1.0
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
