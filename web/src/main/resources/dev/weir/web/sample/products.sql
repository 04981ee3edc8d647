CREATE TABLE ${namespace}.products AS
SELECT product_id, product, category, CAST(list_price AS DECIMAL(8, 2)) AS list_price
FROM (VALUES
  (1, 'Day pack', 'Packs', 59), (2, 'Trekking pack', 'Packs', 169), (3, 'Duffel bag', 'Packs', 79),
  (4, 'Rain jacket', 'Clothing', 139), (5, 'Fleece', 'Clothing', 69), (6, 'Wool socks', 'Clothing', 18),
  (7, 'Down jacket', 'Clothing', 219), (8, 'Trail shoes', 'Footwear', 119), (9, 'Hiking boots', 'Footwear', 179),
  (10, 'Sandals', 'Footwear', 49), (11, 'Tent', 'Camping', 289), (12, 'Sleeping bag', 'Camping', 149),
  (13, 'Stove', 'Camping', 64), (14, 'Headlamp', 'Accessories', 34), (15, 'Water bottle', 'Accessories', 22),
  (16, 'Trekking poles', 'Accessories', 74)
) AS rows(product_id, product, category, list_price)
