// Lists the names that Headroom adds to GeoNames' cities. An entry is "country code, city: aliases".

/** Data center markets, with their metro codes and local names. Each is always listed, and wins its bare name. */
export const MARKETS = `
US Ashburn: iad, northern virginia; US Washington, D.C.: wdc, washington; US New York City: new york, nyc, jfk, lga;
US Newark: ewr; US Secaucus; US Piscataway; US Reston; US Manassas; US Boston: bos; US Philadelphia: phl;
US Charlotte: clt; US Atlanta: atl; US Miami: mia; US Chicago: chi, ord; US Columbus: cmh; US Detroit: dtw;
US Minneapolis: msp; US St. Louis: stl; US Dallas: dal, dfw; US Houston: hou, iah; US Denver: den; US Phoenix: phx;
US Salt Lake City: slc; US Las Vegas: las; US Los Angeles: lax; US San Francisco: sfo;
US San Jose: sjc, silicon valley, bay area; US Santa Clara; US Portland: pdx; US Hillsboro; US Seattle: sea;
US Raleigh: rdu, rtp; CA Toronto: tor, yyz; CA Montréal: yul, mtl; CA Vancouver: yvr; CA Calgary: yyc;
MX Mexico City: mex, cdmx; MX Santiago de Querétaro: queretaro, qro; BR São Paulo: sao, gru; BR Rio de Janeiro: rio;
AR Buenos Aires: bue, eze; CL Santiago: scl; CO Bogotá: bog; PE Lima: lim; GB London: lon, ldn, lhr;
GB Manchester: man; IE Dublin: dub; NL Amsterdam: ams; NL The Hague: den haag; BE Brussels: bru, bruxelles, brussel;
BE Antwerpen: antwerp; FR Paris: par, cdg; FR Marseille: mrs; FR Roubaix: rbx;
DE Frankfurt am Main: frankfurt, fra, ffm; DE Munich: muc, münchen, muenchen; DE Berlin: ber; DE Hamburg: ham;
DE Düsseldorf: dus, duesseldorf; DE Köln: cgn, cologne, koeln; DE Nürnberg: nbg, nuremberg, nuernberg;
CH Zürich: zrh, zuerich; CH Genève: gva, geneva, genf; AT Vienna: vie, wien; IT Milan: mil, mxp, milano;
IT Rome: fco, roma; IT Turin: torino; IT Naples: napoli; ES Madrid: mad; ES Barcelona: bcn; ES Sevilla: seville;
PT Lisbon: lis, lisboa; PL Warsaw: waw, warszawa; CZ Prague: prg, praha; HU Budapest: bud;
RO Bucharest: buh, bucuresti; BG Sofia: sof; GR Athens: ath; SE Stockholm: sto, arn; SE Göteborg: gothenburg;
NO Oslo: osl; DK Copenhagen: cph, københavn; FI Helsinki: hel; UA Kyiv: kiev; TR Istanbul: ist; IL Tel Aviv: tlv;
AE Dubai: dxb; QA Doha: doh; SA Riyadh: ruh; EG Cairo: cai; ZA Johannesburg: jnb; ZA Cape Town: cpt;
KE Nairobi: nbo; IN Mumbai: bom, mum; IN Delhi: del; IN Bengaluru: blr, bangalore; IN Chennai: maa;
IN Hyderabad: hyd; SG Singapore: sin, sgp; MY Kuala Lumpur: kul; ID Jakarta: jkt, cgk; TH Bangkok: bkk;
PH Manila: mnl; HK Hong Kong: hkg; TW Taipei: tpe; CN Shanghai: pvg, 上海; CN Beijing: pek, 北京;
KR Seoul: sel, icn, 서울; JP Tokyo: tyo, tok, nrt, hnd, 東京; JP Osaka: osa, kix, 大阪; AU Sydney: syd; AU Melbourne: mel;
AU Brisbane: bne; NZ Auckland: akl`;

/** Areas, and the city that stands for each. */
export const AREAS = `
US Ashburn: us east, east us, east coast, north america, americas, amer; US San Jose: us west, west us, west coast;
US Chicago: us central, central us, midwest; US Dallas: us south;
DE Frankfurt am Main: eu, europe, emea, dach, eu central; IE Dublin: eu west; SE Stockholm: nordics, eu north;
IT Milan: eu south; PL Warsaw: eu east, cee; NL Amsterdam: benelux; SG Singapore: apac, apj, asia, asia pacific;
AU Sydney: anz, oceania; BR São Paulo: latam, south america, latin america; AE Dubai: middle east;
ZA Johannesburg: africa`;

/** The city that stands for a country or state, where that is not its largest city. */
export const CENTERS: Readonly<Record<string, string>> = {
  US: "US Ashburn",
  "US-VA": "US Ashburn",
  "US-CA": "US San Jose",
  "US-TX": "US Dallas",
  DE: "DE Frankfurt am Main",
  MY: "MY Kuala Lumpur",
  ZA: "ZA Johannesburg"
};

export const COUNTRY_ALIASES: Readonly<Record<string, string[]>> = {
  US: ["usa"],
  GB: ["uk", "england"],
  AE: ["uae"],
  KR: ["korea"],
  CZ: ["czech republic"],
  TR: ["turkey"],
  DE: ["deutschland"]
};

/** City names that are more often ordinary words or other places. They need a country or state. */
export const COMMON_WORDS =
  `mobile enterprise orange reading split nice mission independence surprise concord aurora corona
sale bath bury normal paradise union university sunrise spring jupiter delta centennial vista
temple midland highland paramount plantation sparks flint boulder male van bend eastlondon
durham surrey riverside`.split(/\s+/);
