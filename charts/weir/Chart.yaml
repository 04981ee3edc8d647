apiVersion: v2
name: weir
description: The Weir operator, which manages warehouses, compute clusters and their content.
type: application
version: 0.2.0
appVersion: 0.2.0
kubeVersion: ">=1.30.0-0"
