<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC "-//Checkstyle//DTD ImportControl Configuration 1.4//EN" "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  The imports that each package may use; the build rejects all others. Each layer imports only the layers to its left:

    libs/*, crds  <-  meta-node, engine-node, web, worker  <-  server
    libs/*, crds  <-  operator, cli, bench
    libs/build    <-  bench, dist, e2e/cluster  <-  e2e/stack

  - Components never import one another: in a cluster each runs in its own pod, and in standalone mode they share one process.
  - Inside a component only the HTTP package imports Quarkus and Jakarta, so the rest is tested without a container.
  - Only `operator`, `dist` and `e2e` import the Kubernetes client: standalone mode has no API server.
  - A library with one job (SQL engine, Raft, S3) is imported only by the packages that do this job, so it can be replaced.

  When the build rejects an import, first look for a Weir class that already does the job. If there is none, allow the library
  in the smallest package that needs it. A new module gets its own `subpackage`: first the modules that it builds on, then its
  libraries. Tests may use everything in their pom.
-->
<import-control pkg="dev.weir">
  <!-- SLF4J is the only logging API. checkstyle.xml forbids System.Logger, which needs no import. -->
  <disallow pkg="(java.util.logging|org.jboss.logging|io.quarkus.logging)" regex="true"/>
  <!-- Everywhere: the JDK, and the libraries for JSON, RPC, logging, metrics and caching. -->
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
  <allow pkg="com.google.re2j"/>
  <allow pkg="dev.weir.contracts"/>
  <allow pkg="dev.weir.(sql|types)" regex="true"/>

  <!-- Only the JDK: the CLI loads it with a minimal class path. -->
  <subpackage name="sql" strategyOnMismatch="disallowed">
    <allow pkg="(java|org.jspecify|dev.weir.sql)" regex="true"/>
  </subpackage>

  <subpackage name="testlog">
    <allow pkg="org.junit.platform"/>
  </subpackage>

  <subpackage name="contracts">
    <subpackage name="http">
      <allow pkg="okhttp3"/>
    </subpackage>
    <subpackage name="tracing">
      <allow pkg="io.opentelemetry.(api|context)" regex="true"/>
    </subpackage>
  </subpackage>

  <subpackage name="access">
    <allow pkg="dev.weir.access"/>
  </subpackage>

  <subpackage name="types">
    <allow pkg="org.apache.(arrow|iceberg)" regex="true"/>
  </subpackage>

  <subpackage name="formats">
    <allow pkg="dev.weir.formats"/>
    <allow pkg="org.apache.commons.compress"/>
    <allow pkg="(com.fasterxml.aalto|javax.xml.stream|io.airlift.compress.zstd|org.mozilla.universalchardet)" regex="true"/>
  </subpackage>

  <subpackage name="crds">
    <allow pkg="dev.weir.crds"/>
    <allow pkg="io.fabric8.(crd|generator)" regex="true"/>
    <!-- Only the resource model of the Kubernetes client, which needs no API server. -->
    <allow pkg="io.fabric8.kubernetes.(api.)?model" regex="true"/>
    <allow class="io.fabric8.kubernetes.client.CustomResource"/>
    <subpackage name="schedule">
      <allow pkg="com.cronutils"/>
      <allow pkg="org.threeten.bp"/>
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
    <subpackage name="azure">
      <allow pkg="com.(azure|microsoft.aad.msal4j)" regex="true"/>
      <allow pkg="javax.xml.stream"/>
      <allow pkg="okhttp3"/>
    </subpackage>
    <subpackage name="s3">
      <allow pkg="io.minio"/>
      <allow pkg="software.amazon.awssdk"/>
      <allow pkg="okhttp3"/>
    </subpackage>
  </subpackage>

  <subpackage name="database">
    <allow pkg="dev.weir.database"/>
    <allow pkg="io.agroal"/>
    <allow pkg="org.flywaydb"/>
    <allow pkg="(org.h2|org.postgresql|org.mariadb.jdbc|javax.sql)" regex="true"/>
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
    <allow pkg="dev.weir.(report|access|crds|database)" regex="true"/>
    <subpackage name="image">
      <allow pkg="(javax.imageio|com.dokar.quickjs|kotlin|kotlinx|com.github.weisj.jsvg|org.apache.pdfbox|de.rototor.pdfbox)" regex="true"/>
    </subpackage>
    <subpackage name="file">
      <allow pkg="org.(apache.arrow|dhatim.fastexcel|duckdb)" regex="true"/>
    </subpackage>
  </subpackage>

  <subpackage name="content">
    <allow pkg="dev.weir.(content|access|crds|database|report)" regex="true"/>
    <allow pkg="org.eclipse.microprofile.openapi"/>
  </subpackage>

  <subpackage name="client">
    <allow pkg="(dev.weir.client|org.apache.commons.compress)" regex="true"/>
  </subpackage>

  <subpackage name="apply">
    <allow pkg="dev.weir.(apply|client|crds)" regex="true"/>
    <allow pkg="(io.fabric8.kubernetes.api.model|org.apache.commons.compress)" regex="true"/>
  </subpackage>

  <subpackage name="config">
    <allow pkg="dev.weir.config"/>
    <allow pkg="(io.smallrye.config|io.quarkus.runtime.configuration|org.eclipse.microprofile.config)" regex="true"/>
  </subpackage>

  <subpackage name="datadir">
    <allow pkg="dev.weir.(datadir|database|storage)" regex="true"/>
  </subpackage>

  <subpackage name="meta">
    <allow pkg="dev.weir.(meta|storage)" regex="true"/>
    <!-- For the class that assembles the node. -->
    <allow pkg="org.apache.iceberg" local-only="true"/>
    <subpackage name="(catalog|rest)" regex="true">
      <allow pkg="org.apache.iceberg"/>
    </subpackage>
    <subpackage name="oidc">
      <allow pkg="com.nimbusds"/>
      <allow pkg="okhttp3"/>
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

  <!--
    A query passes protocol -> gateway -> analyzer -> planner -> execution -> cache. A protocol calls the gateway, and the gateway
    calls the stages. Each stage imports the stages before it, whose output it consumes, and never the gateway or a protocol.
  -->
  <subpackage name="engine">
    <allow pkg="dev.weir.(storage|formats)" regex="true"/>
    <allow pkg="org.apache.iceberg"/>
    <!-- For the classes that assemble the node. -->
    <allow pkg="(dev.weir.engine|org.apache.arrow|org.duckdb)" regex="true" local-only="true"/>
    <subpackage name="protocol">
      <allow pkg="dev.weir.engine.(protocol|gateway|task|stream|analyzer|dialect|execution|load|write|result)" regex="true"/>
      <subpackage name="(flight|postgres|driver)" regex="true">
        <allow pkg="(org.apache.arrow|io.netty)" regex="true"/>
        <!-- Queries on PostgreSQL's system catalog run in a database of their own. -->
        <subpackage name="catalog">
          <allow pkg="org.duckdb"/>
        </subpackage>
      </subpackage>
    </subpackage>
    <subpackage name="gateway">
      <allow pkg="dev.weir.engine.(gateway|task|analyzer|dialect|planner|execution|cache|acceleration|command|session|result|trino)" regex="true"/>
      <allow pkg="(org.apache.arrow|io.netty|com.google.common.base)" regex="true"/>
      <subpackage name="remote">
        <allow pkg="dev.weir.engine.(load|write)" regex="true"/>
      </subpackage>
    </subpackage>
    <!-- A compute node shares the task model with the gateway and never imports the gateway. -->
    <subpackage name="(compute|task)" regex="true">
      <allow pkg="dev.weir.engine.(compute|task|analyzer|planner|execution|cache|command|session|result|load|write)" regex="true"/>
      <allow pkg="(org.apache.arrow|io.netty|com.google.common.base)" regex="true"/>
    </subpackage>
    <!-- The background work of a gateway. It submits writes like a protocol, and protocols pass rows to it. -->
    <subpackage name="stream">
      <allow pkg="dev.weir.engine.(stream|analyzer|command|federation|load|result|session|write)" regex="true"/>
      <allow pkg="org.apache.arrow"/>
      <subpackage name="kafka">
        <allow pkg="(org.apache.kafka|org.apache.avro|okhttp3|com.google.common.base)" regex="true"/>
      </subpackage>
      <subpackage name="source">
        <!-- Secrets are bound to hosts, so settings parse a URL as the HTTP client does. -->
        <allow class="okhttp3.HttpUrl"/>
      </subpackage>
      <subpackage name="postgres">
        <allow pkg="org.postgresql"/>
      </subpackage>
    </subpackage>
    <subpackage name="analyzer">
      <allow pkg="dev.weir.engine.(analyzer|session)" regex="true"/>
      <subpackage name="parse">
        <allow pkg="org.apache.commons.text"/>
      </subpackage>
    </subpackage>
    <subpackage name="dialect">
      <allow pkg="dev.weir.engine.(analyzer|dialect)" regex="true"/>
    </subpackage>
    <subpackage name="planner">
      <allow pkg="dev.weir.engine.(analyzer|planner)" regex="true"/>
    </subpackage>
    <subpackage name="execution">
      <allow pkg="dev.weir.engine.(analyzer|dialect|planner|execution|federation|session|result)" regex="true"/>
      <subpackage name="(duckdb|hot|parameter|scan|statement)" regex="true">
        <allow pkg="org.(apache.arrow|apache.parquet|duckdb)" regex="true"/>
      </subpackage>
      <subpackage name="memory">
        <allow pkg="com.sun.management"/>
      </subpackage>
    </subpackage>
    <subpackage name="trino">
      <allow pkg="dev.weir.engine.(analyzer|result|session|trino)" regex="true"/>
      <allow pkg="(io.trino.grammar|io.trino.sql.parser|org.antlr.v4|org.apache.arrow|com.google.common.hash)" regex="true"/>
    </subpackage>
    <subpackage name="cache">
      <allow pkg="dev.weir.engine.(analyzer|planner|execution|cache)" regex="true"/>
      <subpackage name="file">
        <allow pkg="org.apache.parquet"/>
      </subpackage>
    </subpackage>
    <subpackage name="acceleration">
      <allow pkg="dev.weir.engine.(analyzer|planner|execution|acceleration)" regex="true"/>
    </subpackage>
    <subpackage name="command">
      <allow pkg="dev.weir.engine.(analyzer|command|federation|load|transaction|write|session)" regex="true"/>
    </subpackage>
    <subpackage name="transaction">
      <allow pkg="dev.weir.engine.(analyzer|transaction|write|session)" regex="true"/>
    </subpackage>
    <subpackage name="write">
      <allow pkg="dev.weir.engine.(analyzer|dialect|execution|write|session)" regex="true"/>
      <allow pkg="(org.duckdb|com.google.common.util.concurrent)" regex="true"/>
      <subpackage name="(segment|apply)" regex="true">
        <allow pkg="org.apache.arrow"/>
      </subpackage>
    </subpackage>
    <subpackage name="load">
      <allow pkg="dev.weir.engine.(analyzer|execution|load|write|session)" regex="true"/>
      <allow pkg="(org.duckdb|org.apache.commons.compress)" regex="true"/>
    </subpackage>
    <subpackage name="federation">
      <allow pkg="dev.weir.engine.(analyzer|federation)" regex="true"/>
      <allow pkg="(org.postgresql|org.mariadb.jdbc|io.trino.jdbc)" regex="true"/>
      <subpackage name="iceberg">
        <allow pkg="okhttp3"/>
      </subpackage>
      <subpackage name="parquet">
        <allow pkg="(org.apache.parquet.format|com.google.common.hash)" regex="true"/>
      </subpackage>
    </subpackage>
    <subpackage name="result">
      <allow pkg="dev.weir.engine.(analyzer|result)" regex="true"/>
      <allow pkg="(org.apache.arrow|io.netty)" regex="true"/>
    </subpackage>
    <subpackage name="session">
      <allow pkg="dev.weir.engine.(analyzer|session)" regex="true"/>
      <allow pkg="org.duckdb"/>
    </subpackage>
  </subpackage>

  <subpackage name="web">
    <allow pkg="dev.weir.(web|access|content|crds|database|queue|report)" regex="true"/>
    <subpackage name="api">
      <!-- OpenAPI annotations; they need no server. -->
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
    <subpackage name="mcp">
      <allow pkg="(io.modelcontextprotocol|org.yaml.snakeyaml|reactor.core)" regex="true"/>
    </subpackage>
    <subpackage name="draft">
      <allow pkg="org.(eclipse.jgit|yaml.snakeyaml)" regex="true"/>
    </subpackage>
    <subpackage name="catalog">
      <allow pkg="org.apache.iceberg"/>
      <allow class="dev.weir.storage.iceberg.LiveRows"/>
      <allow class="dev.weir.storage.iceberg.LocationGuard"/>
      <allow class="dev.weir.storage.iceberg.StreamOptions"/>
    </subpackage>
    <subpackage name="server">
      <allow pkg="(jakarta|io.(netty|quarkus|smallrye|vertx)|org.(eclipse.microprofile|jboss.jandex))" regex="true"/>
    </subpackage>
  </subpackage>

  <subpackage name="worker">
    <allow pkg="dev.weir.(worker|access|crds|database|queue|report|storage)" regex="true"/>
    <!-- For the class that assembles the node. -->
    <allow pkg="org.apache.iceberg" local-only="true"/>
    <subpackage name="report">
      <allow pkg="(jakarta.(activation|mail)|okhttp3|org.eclipse.angus.mail)" regex="true"/>
      <allow pkg="io.smallrye.common.net"/>
    </subpackage>
    <subpackage name="maintenance">
      <allow pkg="org.apache.iceberg"/>
    </subpackage>
  </subpackage>

  <subpackage name="server">
    <allow pkg="dev.weir.(server|access|apply|client|config|content|datadir|crds|storage|database|queue|report|meta|engine|web|worker)" regex="true"/>
    <subpackage name="tracing">
      <allow pkg="(io.(opentelemetry|smallrye|vertx)|jakarta|org.apache.iceberg.rest)" regex="true"/>
    </subpackage>
    <subpackage name="component">
      <allow pkg="(io.netty|org.apache.iceberg)" regex="true"/>
    </subpackage>
    <subpackage name="app">
      <allow pkg="(jakarta|io.(quarkus|smallrye|vertx)|org.(eclipse.microprofile|apache.iceberg))" regex="true"/>
      <!-- A compute node serves its probes without Quarkus. -->
      <file name="ComputeProbes"><allow pkg="com.sun.net.httpserver"/></file>
      <file name="StopSignals"><allow class="sun.misc.Signal"/></file>
      <!-- Configures the logging backend of a process that does not start Quarkus. -->
      <file name="ConsoleLogging"><allow pkg="(java.util.logging|org.jboss.logmanager)" regex="true"/></file>
    </subpackage>
  </subpackage>

  <subpackage name="cli">
    <allow pkg="com.sun.net.httpserver"/>
    <allow pkg="dev.weir.(cli|client|config|datadir|crds|storage)" regex="true"/>
    <allow pkg="(picocli|org.apache.commons.compress)" regex="true"/>
  </subpackage>

  <subpackage name="bench">
    <allow pkg="dev.weir.(bench|build|client|storage)" regex="true"/>
    <allow pkg="(org.(apache.arrow|duckdb)|picocli)" regex="true"/>
    <allow pkg="io.zonky.test.db.postgres"/>
  </subpackage>

  <subpackage name="e2e">
    <allow pkg="dev.weir.(build|e2e)" regex="true"/>
    <allow pkg="io.fabric8.kubernetes"/>
    <allow pkg="(org.(apache.commons.compress|bouncycastle|tukaani.xz))" regex="true"/>
    <subpackage name="cluster.build">
      <allow class="org.junit.jupiter.api.Assumptions.assumeTrue"/>
    </subpackage>
    <subpackage name="stack">
      <allow pkg="(dev.weir.dist|picocli)" regex="true"/>
    </subpackage>
  </subpackage>

  <subpackage name="build">
    <allow pkg="(dev.weir.build|org.apache.commons.compress)" regex="true"/>
  </subpackage>

  <subpackage name="dist">
    <allow pkg="dev.weir.(build|dist)" regex="true"/>
    <allow pkg="(org.apache.commons.compress|picocli)" regex="true"/>
    <subpackage name="notices">
      <allow pkg="org.cyclonedx"/>
    </subpackage>
    <subpackage name="oci">
      <allow pkg="com.google.cloud.tools.jib"/>
    </subpackage>
    <subpackage name="training">
      <allow pkg="(io.fabric8|org.gaul.s3proxy)" regex="true"/>
    </subpackage>
  </subpackage>

  <subpackage name="operator">
    <allow pkg="dev.weir.(operator|apply|client|crds)" regex="true"/>
    <allow pkg="io.(fabric8.kubernetes|javaoperatorsdk)" regex="true"/>
    <subpackage name="admission">
      <allow pkg="com.sun.net.httpserver"/>
    </subpackage>
    <subpackage name="rotation">
      <allow pkg="org.postgresql"/>
    </subpackage>
    <subpackage name="tls">
      <allow pkg="org.bouncycastle"/>
    </subpackage>
    <subpackage name="server">
      <allow pkg="(jakarta|io.quarkus|org.eclipse.microprofile)" regex="true"/>
    </subpackage>
  </subpackage>

  <!-- A module that is not listed above may import nothing. -->
  <subpackage name="[^.]+" regex="true" strategyOnMismatch="disallowed">
    <disallow pkg=".*" regex="true"/>
  </subpackage>
</import-control>
