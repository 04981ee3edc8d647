#!/bin/bash
# Runs Trino as the component in $1, and lets its queries finish on SIGTERM.
set -euo pipefail
trap 'exit 0' TERM # the first process of a container ignores signals that it does not trap
component=$1
etc=/etc/weir/trino
tls=/etc/weir/tls
work=/tmp/trino
home=/usr/lib/trino

# Trino loads every plug-in that it finds, which costs startup time and memory.
mkdir -p $work/plugins /var/lib/weir/cache/LOCAL /var/lib/weir/spill
ln -sfn $home/plugin/iceberg $work/plugins/iceberg
ln -sfn $home/plugin/opa $work/plugins/opa

# As in Weir's servers, the node's role is used only on request.
if [[ -z ${AWS_EC2_METADATA_SERVICE_ENDPOINT:-} ]]; then export AWS_EC2_METADATA_DISABLED=${AWS_EC2_METADATA_DISABLED:-true}; fi
if [[ -n ${WEIR_STORAGE_ROLE_ARN:-} ]]; then
  export AWS_ROLE_ARN=$WEIR_STORAGE_ROLE_ARN AWS_WEB_IDENTITY_TOKEN_FILE=$WEIR_STORAGE_WEB_IDENTITY_TOKEN_FILE
elif [[ -z ${WEIR_STORAGE_CREDENTIALS:-} ]]; then
  unset AWS_ROLE_ARN AWS_WEB_IDENTITY_TOKEN_FILE AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY AWS_PROFILE
  unset AWS_CONTAINER_CREDENTIALS_FULL_URI AWS_CONTAINER_CREDENTIALS_RELATIVE_URI
  export AWS_CONFIG_FILE=$etc/aws.config AWS_EC2_METADATA_DISABLED=true
fi

# Adds the Warehouse's CAs to a copy of the trust store that the JVM would otherwise use.
write_truststore() {
  local options="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" base=$JAVA_HOME/lib/security/cacerts
  local password=changeit certificate='' count=0 line
  if [[ $options =~ -Djavax.net.ssl.trustStore=([^[:space:]]+) ]]; then base=${BASH_REMATCH[1]}; fi
  if [[ $options =~ -Djavax.net.ssl.trustStorePassword=([^[:space:]]+) ]]; then password=${BASH_REMATCH[1]}; fi
  cat "$base" > $work/truststore
  while read -r line || [[ -n $line ]]; do
    certificate+=$line$'\n'
    if [[ $line == *"END CERTIFICATE"* ]]; then
      PASSWORD=$password keytool -importcert -noprompt -alias "weir-$((++count))" \
        -keystore $work/truststore -storepass:env PASSWORD <<< "$certificate"
      certificate=''
    fi
  done < $tls/ca.crt
}

# Trino needs the key and the certificate in one file, which it rereads every minute.
write_keystore() {
  local version
  version=$(readlink -f $tls/tls.key) # the kubelet replaces the whole directory at once
  printf '%s\n' "$(< "$version")" "$(< "${version%/*}/tls.crt")" > $work/keystore.new &&
    mv $work/keystore.new $work/keystore.pem
}

has_queries() {
  local state
  for state in Running Finishing; do
    if [[ $(bash $etc/request.sh "/v1/jmx/mbean/trino.execution:name=QueryManager/${state}Queries" --max-time 20) == [1-9]* ]]; then
      return 0
    fi
  done
  return 1
}

stop() {
  if [[ $component == trino-coordinator ]]; then
    echo "stopping: waiting for running queries"
    while has_queries; do sleep 1; done
    sleep 2 # gateways fetch the final status of a query after it has finished
  elif bash $etc/request.sh /v1/info/state --max-time 20 --retry 2 \
    -X PUT -H 'Content-Type: application/json' -d '"SHUTTING_DOWN"'; then
    return 0 # the worker exits after its last task
  fi
  kill "$trino" || true
}

# Copies the log, and writes configuration errors to the file that becomes the pod's status message.
copy_log() {
  local line
  while IFS= read -r line; do
    printf '%s\n' "$line"
    if [[ $line =~ ^[1-3]\)\ (Error:\ )?(.*[Cc]onfiguration.*|Invalid\ value.*) ]]; then
      printf '%s\n' "${BASH_REMATCH[2]}" >> /dev/termination-log || true
    fi
  done
}

if [[ $component == trino-coordinator ]]; then
  write_truststore
  write_keystore
  while sleep 30; do write_keystore || true; done &
  trap "kill $!" EXIT
fi

# The PID file outlives a killed container. The launcher refuses to start if that PID is in use again.
rm -f $work/var/run/launcher.pid

exec 3> >(copy_log)
log=$!
$home/bin/launcher run --etc-dir $etc >&3 2>&1 &
trino=$!
exec 3>&-
trap stop TERM

# A signal interrupts the first wait.
status=0
wait $trino || { wait $trino; } || status=$?
wait $log || true
exit $status
