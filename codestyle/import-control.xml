<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC "-//Checkstyle//DTD ImportControl Configuration 1.4//EN" "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  What each package may import; the build refuses everything else. The layers, each of which knows only those left of it:

    contracts, storage, crds  <-  meta-node, engine-node       <-  local, bench, e2e
    contracts, crds           <-  database  <-  queue, report  <-  web, worker  <-  local
    contracts, crds           <-  operator

  - Nodes never import one another: in a cluster each runs in its own pod, on a laptop all share one process.
  - Inside a node only the package `server` knows Quarkus and Jakarta, so the rest is tested without a container.
  - Only `operator` and `e2e` know the Kubernetes client: a laptop has no API server.
  - A library with one job (SQL engine, Raft, S3) is known only to the packages that do this job, so it can be replaced.

  When the build refuses an import, look first for a class of ours that already does what you need. If there is none, allow
  the library in the smallest package that needs it. A new module gets a `subpackage` beside the others: first the modules
  it builds on, then its libraries, each in its own package. Tests are free to use what their pom offers.
-->
<import-control pkg="dev.weir">
  <!-- SLF4J is the only logging API. checkstyle.xml forbids System.Logger, which needs no import. -->
  <disallow pkg="(java.util.logging|org.jboss.logging|io.quarkus.logging)" regex="true"/>
  <!-- Everywhere: the JDK, and how parts talk, log, count and cache. -->
  <allow pkg="java"/>
  <allow pkg="javax.(crypto|net|security)" regex="true"/>
  <allow pkg="com.fasterxml.jackson"/>
  <allow pkg="com.github.benmanes.caffeine"/>
  <allow pkg="com.google.protobuf"/>
  <allow pkg="io.grpc"/>
  <allow pkg="io.prometheus.client"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <allow pkg="dev.failsafe"/>
  <allow pkg="dev.weir.contracts"/>
  <allow pkg="dev.weir.sql"/>

  <!-- Only the JDK: the CLI loads it with a minimal class path. -->
  <subpackage name="sql" strategyOnMismatch="disallowed">
    <allow pkg="(java|org.jspecify|dev.weir.sql)" regex="true"/>
  </subpackage>

  <subpackage name="contracts"/>

  <subpackage name="crds">
    <allow pkg="dev.weir.crds"/>
    <allow pkg="io.fabric8.(crd|generator)" regex="true"/>
    <!-- Of Kubernetes only what describes a resource; that needs no API server. -->
    <allow pkg="io.fabric8.kubernetes.(api.)?model" regex="true"/>
    <allow class="io.fabric8.kubernetes.client.CustomResource"/>
    <subpackage name="apply">
      <allow pkg="org.apache.commons.compress"/>
    </subpackage>
    <subpackage name="schedule">
      <allow pkg="com.cronutils"/>
    </subpackage>
    <subpackage name="validation">
      <allow pkg="dev.cel"/>
      <allow pkg="org.apache.commons.text"/>
    </subpackage>
    <subpackage name="yaml">
      <allow pkg="org.yaml.snakeyaml"/>
    </subpackage>
  </subpackage>

  <subpackage name="storage">
    <allow pkg="dev.weir.storage"/>
    <subpackage name="iceberg">
      <allow pkg="org.apache.(avro|iceberg)" regex="true"/>
    </subpackage>
    <subpackage name="s3">
      <allow pkg="io.minio"/>
      <allow pkg="okhttp3"/>
    </subpackage>
  </subpackage>

  <subpackage name="database">
    <allow pkg="dev.weir.database"/>
    <allow pkg="io.agroal"/>
    <allow pkg="org.flywaydb"/>
    <allow pkg="org.postgresql"/>
  </subpackage>

  <subpackage name="queue">
    <allow pkg="dev.weir.(queue|database)" regex="true"/>
    <subpackage name="database">
      <allow pkg="org.postgresql"/>
    </subpackage>
    <subpackage name="redis">
      <allow pkg="org.redisson"/>
    </subpackage>
  </subpackage>

  <subpackage name="report">
    <allow pkg="dev.weir.(report|crds|database)" regex="true"/>
    <subpackage name="picture">
      <allow pkg="(javax.imageio|com.dokar.quickjs|kotlin|kotlinx|com.github.weisj.jsvg|org.apache.pdfbox|de.rototor.pdfbox)" regex="true"/>
    </subpackage>
    <subpackage name="file">
      <allow pkg="org.(apache.arrow|dhatim.fastexcel|duckdb)" regex="true"/>
    </subpackage>
  </subpackage>

  <subpackage name="meta">
    <allow pkg="dev.weir.(meta|storage)" regex="true"/>
    <!-- For the class that puts the node together. -->
    <allow pkg="org.apache.iceberg" local-only="true"/>
    <subpackage name="(catalog|rest)" regex="true">
      <allow pkg="org.apache.iceberg"/>
    </subpackage>
    <subpackage name="raft">
      <allow pkg="org.apache.ratis"/>
    </subpackage>
    <subpackage name="state">
      <allow pkg="org.rocksdb"/>
    </subpackage>
    <subpackage name="server">
      <allow pkg="jakarta"/>
    </subpackage>
  </subpackage>

  <subpackage name="engine">
    <allow pkg="dev.weir.(engine|storage)" regex="true"/>
    <allow pkg="org.apache.iceberg"/>
    <!-- For the classes that put the node together. -->
    <allow pkg="org.(apache.arrow|duckdb)" regex="true" local-only="true"/>
    <subpackage name="(compute|flight|gateway|result)" regex="true">
      <allow pkg="org.apache.arrow"/>
      <allow pkg="io.netty"/>
    </subpackage>
    <subpackage name="duck">
      <allow pkg="org.(apache.arrow|apache.parquet|duckdb)" regex="true"/>
    </subpackage>
    <subpackage name="files">
      <allow pkg="org.apache.parquet"/>
    </subpackage>
    <subpackage name="input">
      <allow pkg="io.airlift.compress.zstd"/>
      <allow pkg="(com.fasterxml.aalto|javax.xml.stream|org.apache.commons.compress)" regex="true"/>
      <allow pkg="org.mozilla.universalchardet"/>
    </subpackage>
    <subpackage name="sql">
      <allow pkg="org.apache.commons.text"/>
    </subpackage>
    <subpackage name="upload">
      <allow pkg="org.apache.commons.compress"/>
    </subpackage>
    <subpackage name="outside">
      <allow pkg="(org.postgresql|org.mariadb.jdbc|io.trino.jdbc)" regex="true"/>
    </subpackage>
    <subpackage name="(query|write)" regex="true">
      <allow pkg="org.duckdb"/>
      <allow pkg="com.google.common.util.concurrent"/>
    </subpackage>
    <subpackage name="server">
      <allow pkg="(jakarta|io.smallrye|org.eclipse.microprofile)" regex="true"/>
    </subpackage>
  </subpackage>

  <subpackage name="web">
    <allow pkg="dev.weir.(web|crds|database|queue|report)" regex="true"/>
    <subpackage name="api">
      <!-- Annotations for the API's description; they need no server. -->
      <allow pkg="org.eclipse.microprofile.openapi"/>
    </subpackage>
    <subpackage name="background">
      <allow pkg="dev.weir.storage"/>
    </subpackage>
    <subpackage name="search">
      <allow pkg="org.apache.lucene"/>
      <subpackage name="opensearch">
        <allow pkg="org.(apache.hc|opensearch.client)" regex="true"/>
      </subpackage>
    </subpackage>
    <subpackage name="together">
      <allow pkg="org.graalvm.polyglot"/>
    </subpackage>
    <subpackage name="catalog">
      <allow pkg="org.apache.iceberg"/>
      <allow class="dev.weir.storage.iceberg.LocationGuard"/>
    </subpackage>
    <subpackage name="server">
      <allow pkg="(jakarta|io.(netty|quarkus|smallrye|vertx)|org.(eclipse.microprofile|jboss.jandex))" regex="true"/>
    </subpackage>
  </subpackage>

  <subpackage name="worker">
    <allow pkg="dev.weir.(worker|crds|database|queue|report|storage)" regex="true"/>
    <!-- For the class that puts the node together. -->
    <allow pkg="org.apache.iceberg" local-only="true"/>
    <subpackage name="report">
      <allow pkg="(jakarta.(activation|mail)|okhttp3|org.eclipse.angus.mail)" regex="true"/>
      <allow pkg="io.smallrye.common.net"/>
    </subpackage>
    <subpackage name="upkeep">
      <allow pkg="org.apache.iceberg"/>
    </subpackage>
  </subpackage>

  <subpackage name="local">
    <allow pkg="dev.weir.(local|crds|storage|database|queue|report|meta|engine|web|worker)" regex="true"/>
    <subpackage name="cli">
      <allow pkg="picocli"/>
      <allow pkg="org.apache.commons.compress"/>
    </subpackage>
    <subpackage name="config">
      <allow pkg="(io.smallrye.config|io.quarkus.runtime.configuration|org.eclipse.microprofile.config)" regex="true"/>
    </subpackage>
    <subpackage name="role">
      <allow pkg="io.netty"/>
      <allow pkg="org.apache.iceberg"/>
    </subpackage>
    <subpackage name="server">
      <allow pkg="(jakarta|io.(quarkus|smallrye|vertx)|org.eclipse.microprofile)" regex="true"/>
      <allow pkg="org.apache.iceberg"/>
      <!-- Sets the level of the logging backend before Quarkus does; SLF4J has no API for that. -->
      <file name="EarlyCompute"><allow pkg="java.util.logging"/></file>
    </subpackage>
  </subpackage>

  <subpackage name="bench">
    <allow pkg="dev.weir.(bench|storage)" regex="true"/>
    <allow pkg="(org.(apache.arrow|duckdb)|picocli)" regex="true"/>
    <allow pkg="io.zonky.test.db.postgres"/>
  </subpackage>

  <subpackage name="e2e">
    <allow pkg="dev.weir.e2e"/>
    <allow pkg="io.fabric8.kubernetes"/>
    <allow pkg="(org.(apache.commons.compress|bouncycastle|tukaani.xz)|picocli)" regex="true"/>
  </subpackage>

  <subpackage name="operator">
    <allow pkg="dev.weir.(operator|crds)" regex="true"/>
    <allow pkg="io.(fabric8.kubernetes|javaoperatorsdk)" regex="true"/>
    <subpackage name="admission">
      <allow pkg="com.sun.net.httpserver"/>
    </subpackage>
    <subpackage name="tls">
      <allow pkg="org.bouncycastle"/>
    </subpackage>
    <subpackage name="server">
      <allow pkg="(jakarta|io.quarkus|org.eclipse.microprofile)" regex="true"/>
    </subpackage>
  </subpackage>

  <!-- A module that is not listed above: nothing, until it is. -->
  <subpackage name="[^.]+" regex="true" strategyOnMismatch="disallowed">
    <disallow pkg=".*" regex="true"/>
  </subpackage>
</import-control>
