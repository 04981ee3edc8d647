apiVersion: weir.dev/v1alpha1
kind: Table
metadata: { name: click-totals, namespace: default }
spec:
  warehouseRef: { name: shop }
  tableName: click_totals
  dynamic:
    targetLag: 2s
    query: |
      SELECT page, count(*) AS clicks FROM page_clicks GROUP BY page;
