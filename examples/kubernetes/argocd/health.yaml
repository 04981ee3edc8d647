# Argo CD health checks for Weir's resources. Merge them into the existing ConfigMap, which preserves other checks:
#
#   kubectl -n argocd patch configmap argocd-cm --type=merge --patch-file=health.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
  namespace: argocd
data:
  resource.customizations.health.weir.dev_Warehouse: &health |
    local health = { status = "Progressing", message = "Waiting for the operator to reconcile the resource" }
    if obj.status == nil or obj.status.conditions == nil then
      return health
    end
    local conditions = {}
    for _, condition in ipairs(obj.status.conditions) do
      conditions[condition.type] = condition
    end
    local function is(kind, status)
      return conditions[kind] ~= nil and conditions[kind].status == status
    end
    local ready = conditions["Ready"]
    if ready == nil or (ready.observedGeneration or 0) < (obj.metadata.generation or 0) then
      return health
    end
    health.message = ready.reason .. ": " .. (ready.message or "")
    -- A suspended or hibernated resource is Healthy: "Suspended" would block the next sync wave until it resumes.
    if ready.status == "True" or is("Suspended", "True") then
      health.status = "Healthy"
    -- As in Flux, everything else is Progressing: the operator retries it, and it must not fail the sync.
    elseif is("Stalled", "True") then
      health.status = "Degraded"
    end
    return health
  resource.customizations.health.weir.dev_ComputeCluster: *health
  resource.customizations.health.weir.dev_Table: *health
  resource.customizations.health.weir.dev_Model: *health
  resource.customizations.health.weir.dev_Dashboard: *health
  resource.customizations.health.weir.dev_Notebook: *health
  resource.customizations.health.weir.dev_Report: *health
  resource.customizations.health.weir.dev_Connection: *health
  resource.customizations.health.weir.dev_Stream: *health
  resource.customizations.health.weir.dev_ServiceUser: *health
  resource.customizations.health.weir.dev_WarehouseRole: *health
  resource.customizations.health.weir.dev_Backup: *health
