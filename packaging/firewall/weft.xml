<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Weft</short>
  <description>The encrypted network of the Weft agent: WireGuard, what the agents tell each other, and guests.</description>
  <port protocol="udp" port="51820"/>
  <port protocol="udp" port="51821"/>
  <port protocol="udp" port="51826"/>
</service>
