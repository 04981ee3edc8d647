export const LATITUDE = /^(.*[_.])?lat(itude)?$/i;
export const LONGITUDE = /^(.*[_.])?(lon|lng|long|longitude)$/i;
const REGION = /^(.*[_. ])?(country|nation|state|province)([_ ](code|name|iso\d?))?$/i;

/** Whether a column name denotes a latitude or longitude. */
export const isCoordinate = (name: string) => LATITUDE.test(name) || LONGITUDE.test(name);

/** Whether a column name denotes a country, state or province. */
export const isRegion = (name: string) => REGION.test(name.replace(/([a-z])([A-Z])/g, '$1_$2'));
