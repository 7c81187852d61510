import java.io.IOException;

/** A served scenario for one test. kafkasim must be on the PATH. */
final class Cluster implements AutoCloseable {
  private final Process process;
  /** The bootstrap servers of the scenario's first application. */
  final String servers;

  Cluster(String scenario) throws IOException {
    process = new ProcessBuilder("kafkasim", "serve", scenario, "--quiet")
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String line = process.inputReader().readLine();
    if (line == null) throw new IOException("kafkasim serve has not started");
    servers = line.substring(line.lastIndexOf(' ') + 1);
  }

  /** Returns when the timeline entry is applied. */
  void tell(String entry) throws IOException, InterruptedException {
    String port = servers.split(",")[0].split(":")[1];
    Process tell = new ProcessBuilder("kafkasim", "tell", "--port", port, entry).redirectErrorStream(true).start();
    if (tell.waitFor() != 0) throw new IOException(new String(tell.getInputStream().readAllBytes()));
  }

  /** Ends the run, and fails the test unless the scenario's expectations hold. */
  @Override
  public void close() throws IOException, InterruptedException {
    tell("end");
    String verdict = String.join("\n", process.inputReader().lines().toList());
    if (process.waitFor() != 0) throw new AssertionError(verdict);
  }
}
