package dev.weir.operator.pod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.crds.pod.PodPatches;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.validation.ComponentPods;
import dev.weir.crds.warehouse.Image;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.config.OperatorConfig;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the pod template of a component: one container that writes only to its volumes, runs as a
 * non-root user and has no Kubernetes API access. The Warehouse's template, the component's
 * settings and its template are merged into it, in that order. Single-use and not thread-safe.
 */
public final class ComponentPodBuilder {
  /** The UID and GID that containers run as. Matches the user in Weir's image. */
  public static final long UID = 10_001;

  /** The annotation that lets the cluster autoscaler evict a pod despite its emptyDir volumes. */
  public static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";

  private final String component;
  private final String image;
  private final PodSettings settings;
  private final List<EnvVar> environment = new ArrayList<>();
  private final List<Volume> volumes = new ArrayList<>();
  private final Map<String, String> mounts = new LinkedHashMap<>();
  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private final List<Container> initContainers = new ArrayList<>();
  private final Map<String, String> annotations = new LinkedHashMap<>();
  private List<String> command = List.of();
  private List<String> arguments = List.of();
  private List<ObjectRef> pullSecrets = List.of();
  private PodDefaults defaults = new PodDefaults("100m", "512Mi");
  private @Nullable PodProbes probes;
  private @Nullable PodTemplate sharedTemplate;
  private @Nullable PodTemplate ownTemplate;
  private @Nullable Affinity affinity;
  private @Nullable String serviceAccount;
  private boolean fastEviction;
  private long graceSeconds = 30;
  private @Nullable Long user = UID;

  /** Begins a pod spec whose only volume is an emptyDir for temporary files. */
  public ComponentPodBuilder(String component, String image, PodSettings settings) {
    this.component = component;
    this.image = image;
    this.settings = settings;
    emptyDirVolume("tmp", "/tmp", null);
  }

  /** Applies a Warehouse's pull Secrets and templates, and the platform's choice of user. */
  public ComponentPodBuilder inWarehouse(Warehouse warehouse, OperatorConfig config) {
    Image ofWarehouse = warehouse.getSpec().image();
    this.user = config.openShift() ? null : user;
    ComponentPods.find(warehouse, component).ifPresent(pods -> podTemplate(pods.template()));
    return sharedTemplate(warehouse.getSpec().podTemplate())
        .imagePullSecrets(
            ofWarehouse == null || ofWarehouse.pullSecretRefs().isEmpty()
                ? config.imagePullSecrets().stream().sorted().map(ObjectRef::new).toList()
                : ofWarehouse.pullSecretRefs());
  }

  ComponentPodBuilder sharedTemplate(@Nullable PodTemplate template) {
    this.sharedTemplate = template;
    return this;
  }

  /** Sets the template of a component that is configured outside the Warehouse. */
  public ComponentPodBuilder podTemplate(@Nullable PodTemplate template) {
    this.ownTemplate = template;
    return this;
  }

  /** Sets the default resource requests, for values that the settings omit. */
  public ComponentPodBuilder defaults(PodDefaults amounts) {
    this.defaults = amounts;
    return this;
  }

  /** Overrides {@link #UID}, for an image whose files are accessible only to its own user. */
  public ComponentPodBuilder runsAs(long id) {
    this.user = id;
    return this;
  }

  /** Sets the image pull secrets. */
  public ComponentPodBuilder imagePullSecrets(List<ObjectRef> secrets) {
    this.pullSecrets = secrets;
    return this;
  }

  /** Replaces the image's entry point. */
  public ComponentPodBuilder command(String... values) {
    this.command = List.of(values);
    return this;
  }

  /** Adds a pod annotation. */
  public ComponentPodBuilder annotation(String name, String value) {
    annotations.put(name, value);
    return this;
  }

  /** Sets the container's arguments. */
  public ComponentPodBuilder arguments(String... values) {
    this.arguments = List.of(values);
    return this;
  }

  /** Adds an environment variable, unless the value is null. */
  public ComponentPodBuilder environment(String name, @Nullable String value) {
    if (value != null) {
      environment.add(new EnvVarBuilder().withName(name).withValue(value).build());
    }
    return this;
  }

  /** Adds an environment variable from a pod field, such as {@code metadata.name}. */
  public ComponentPodBuilder fieldVariable(String name, String path) {
    environment.add(
        new EnvVarBuilder()
            .withName(name)
            .withNewValueFrom()
            .withNewFieldRef()
            .withFieldPath(path)
            .endFieldRef()
            .endValueFrom()
            .build());
    return this;
  }

  /**
   * Adds an environment variable from a Secret, for images that cannot read credentials from files.
   */
  public ComponentPodBuilder secretVariable(String name, String secret, String key) {
    environment.add(
        new EnvVarBuilder()
            .withName(name)
            .withNewValueFrom()
            .withNewSecretKeyRef(key, secret, false)
            .endValueFrom()
            .build());
    return this;
  }

  /**
   * Mounts a Secret as a directory.
   *
   * @param files maps Secret keys to file names; empty to mount all keys
   */
  public ComponentPodBuilder secretVolume(
      String volume, String path, String secret, Map<String, String> files) {
    return secretVolume(volume, path, secret, files, false);
  }

  /** Mounts a Secret that may be missing or lack keys, in which case the files are absent. */
  public ComponentPodBuilder optionalSecretVolume(
      String volume, String path, String secret, Map<String, String> files) {
    return secretVolume(volume, path, secret, files, true);
  }

  private ComponentPodBuilder secretVolume(
      String volume, String path, String secret, Map<String, String> files, boolean optional) {
    List<KeyToPath> items =
        files.entrySet().stream()
            .sorted(
                Map.Entry
                    .comparingByKey()) // sorted, so that the pod template does not depend on the
            // map's iteration order
            .map(
                file ->
                    new KeyToPathBuilder().withKey(file.getKey()).withPath(file.getValue()).build())
            .toList();
    return volume(
        new VolumeBuilder()
            .withName(volume)
            .withNewSecret()
            .withSecretName(secret)
            .withDefaultMode(0440)
            .withItems(items)
            .withOptional(optional ? true : null)
            .endSecret()
            .build(),
        path);
  }

  /** Mounts a ConfigMap as a directory whose files follow its updates. */
  public ComponentPodBuilder configMapVolume(String volume, String path, String configMap) {
    return volume(
        new VolumeBuilder()
            .withName(volume)
            .withNewConfigMap()
            .withName(configMap)
            .endConfigMap()
            .build(),
        path);
  }

  /** Mounts an emptyDir volume, which is deleted with the pod. */
  public ComponentPodBuilder emptyDirVolume(String volume, String path, @Nullable String sizeMax) {
    return volume(
        new VolumeBuilder()
            .withName(volume)
            .withNewEmptyDir()
            .withSizeLimit(
                sizeMax == null ? null : new io.fabric8.kubernetes.api.model.Quantity(sizeMax))
            .endEmptyDir()
            .build(),
        path);
  }

  /** Mounts a volume of any type. */
  public ComponentPodBuilder volume(Volume volume, String path) {
    volumes.add(volume);
    mounts.put(volume.getName(), path);
    return this;
  }

  /** Sets the ServiceAccount, unless the name is null. */
  public ComponentPodBuilder serviceAccount(@Nullable String name) {
    this.serviceAccount = name == null ? serviceAccount : name;
    return this;
  }

  /** Mounts a volume from the workload's claim template. */
  public ComponentPodBuilder claimedVolume(String volume, String path) {
    mounts.put(volume, path);
    return this;
  }

  /** Adds a named container port. */
  public ComponentPodBuilder port(String name, int number) {
    ports.put(name, number);
    return this;
  }

  /** Sets the liveness and readiness probes of a Weir server. */
  public ComponentPodBuilder weirProbes(int port) {
    return probes(http("/health/live", port), http("/health/ready", port));
  }

  /**
   * Sets the liveness and readiness probes. The liveness probe is also the startup probe, which
   * runs every second for up to five minutes. A pod without probes runs to completion, so the
   * cluster autoscaler must not evict it.
   */
  public ComponentPodBuilder probes(Probe livenessProbe, Probe readinessProbe) {
    this.probes = new PodProbes(livenessProbe, readinessProbe);
    return this;
  }

  /** Returns an HTTP probe. */
  public static Probe http(String path, int port) {
    return new ProbeBuilder()
        .withNewHttpGet()
        .withPath(path)
        .withNewPort(port)
        .endHttpGet()
        .build();
  }

  /** Returns a TCP probe. */
  public static Probe connect(int port) {
    return new ProbeBuilder().withNewTcpSocket().withNewPort(port).endTcpSocket().build();
  }

  /** Sets the termination grace period. */
  public ComponentPodBuilder graceSeconds(long seconds) {
    this.graceSeconds = seconds;
    return this;
  }

  /** Makes the scheduler prefer zones and nodes that have no other pod with these labels. */
  public ComponentPodBuilder spreadFrom(Map<String, String> others) {
    this.affinity = Affinities.spreadFrom(others);
    return this;
  }

  /**
   * Evicts the pod from an unreachable node after a few seconds instead of the default five
   * minutes. Only for pods without state to lose.
   */
  public ComponentPodBuilder evictFromLostNode() {
    this.fastEviction = true;
    return this;
  }

  /**
   * Adds an init container with the main container's image, volumes and resources, but without its
   * arguments and environment.
   */
  public ComponentPodBuilder initContainer(String name, String... command) {
    initContainers.add(
        container(name).withCommand(command).withArgs(List.of()).withEnv(List.of()).build());
    return this;
  }

  /** Builds the pod template. */
  public PodTemplateSpec template(Map<String, String> labels) {
    List<ObjectNode> patches = PodPatches.of(sharedTemplate, settings, ownTemplate);
    PodTemplateSpec pod = PodOverrides.apply(base(), patches);
    pod.getMetadata().getLabels().putAll(labels); // selector labels override user-supplied labels
    PodSpec spec = pod.getSpec();
    Container main = spec.getContainers().getFirst();
    main.setName(component);
    main.setResources(defaults.resolve(main.getResources()));
    for (Container init : spec.getInitContainers().subList(0, initContainers.size())) {
      init.setImage(main.getImage());
      init.setImagePullPolicy(main.getImagePullPolicy());
      init.setResources(main.getResources());
      init.setSecurityContext(main.getSecurityContext());
    }
    if (fastEviction) {
      spec.setTolerations(Tolerations.withFastEviction(spec.getTolerations()));
    }
    PodSecurity.alignGroups(spec, patches);
    return pod;
  }

  private PodTemplateSpec base() {
    ContainerBuilder main = container(PodTemplate.MAIN_CONTAINER).withCommand(command);
    ports.forEach(
        (name, number) -> main.addNewPort().withName(name).withContainerPort(number).endPort());
    return new PodTemplateSpecBuilder()
        .withNewMetadata()
        .addToAnnotations(SAFE_TO_EVICT, String.valueOf(probes != null))
        .addToAnnotations(annotations)
        .endMetadata()
        .withNewSpec()
        .withServiceAccountName(serviceAccount)
        .withAutomountServiceAccountToken(false)
        .withEnableServiceLinks(false)
        .withTerminationGracePeriodSeconds(graceSeconds)
        .withSecurityContext(PodSecurity.ofPod(user))
        .withImagePullSecrets(
            pullSecrets.stream().map(ref -> new LocalObjectReference(ref.name())).toList())
        .withAffinity(affinity)
        .withInitContainers(initContainers)
        .withContainers((probes == null ? main : probes.addTo(main)).build())
        .withVolumes(volumes)
        .endSpec()
        .build();
  }

  private ContainerBuilder container(String name) {
    return new ContainerBuilder()
        .withName(name)
        .withImage(image)
        .withArgs(arguments)
        .withEnv(environment)
        .withSecurityContext(PodSecurity.ofContainer())
        .withVolumeMounts(
            mounts.entrySet().stream()
                .map(
                    mount ->
                        new VolumeMountBuilder()
                            .withName(mount.getKey())
                            .withMountPath(mount.getValue())
                            .build())
                .toList());
  }
}
