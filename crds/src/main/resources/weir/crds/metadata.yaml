# The schema of the object metadata that the API server accepts. A CRD's own schema does not describe it.
type: object
required: [name]
properties:
  name: { type: string, minLength: 1, maxLength: 253, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$" }
  namespace: { type: string, maxLength: 63, pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$" }
  labels:
    type: object
    additionalProperties: { type: string, maxLength: 63 }
  annotations:
    type: object
    additionalProperties: { type: string, maxLength: 262144 }
  generateName: { type: string }
  generation: { type: integer }
  uid: { type: string }
  resourceVersion: { type: string }
  selfLink: { type: string }
  creationTimestamp: { type: string }
  deletionTimestamp: { type: string }
  deletionGracePeriodSeconds: { type: integer }
  finalizers: { type: array, items: { type: string } }
  ownerReferences: { type: array, items: { type: object, x-kubernetes-preserve-unknown-fields: true } }
  managedFields: { type: array, items: { type: object, x-kubernetes-preserve-unknown-fields: true } }
