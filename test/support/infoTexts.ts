/** INFO replies of a master at 10.0.0.1:7000 and of its replica at 10.0.0.2:7003. */

/** @param image a product and its version, such as `valkey:9.1.0` */
function serverSection(image: string, port: number): string {
  const [product, version] = image.split(':');
  const versions =
    product === 'valkey'
      ? `redis_version:7.2.4\nvalkey_version:${version}`
      : `redis_version:${version}`;
  return `# Server\n${versions}\nredis_mode:standalone\ntcp_port:${port}\n\n# Replication\n`;
}

export function masterInfo(image: string): string {
  const replica = 'slave0:ip=10.0.0.2,port=7003,state=online,offset=0,lag=0';
  return `${serverSection(image, 7_000)}role:master\nconnected_slaves:1\n${replica}\n`;
}

export function replicaInfo(image: string, link: 'up' | 'down'): string {
  const master = 'master_host:10.0.0.1\nmaster_port:7000';
  return `${serverSection(image, 7_003)}role:slave\n${master}\nmaster_link_status:${link}\n`;
}
