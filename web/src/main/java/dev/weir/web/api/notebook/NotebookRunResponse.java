package dev.weir.web.api.notebook;

import java.util.List;

/**
 * The most recent background run of a notebook.
 *
 * @param job ID of the job that ran the notebook
 * @param owner the user whose privileges the queries ran with
 * @param succeeded whether every cell succeeded
 * @param cells results in notebook order, omitting cells that read data the caller may not access
 */
public record NotebookRunResponse(
    String job,
    String owner,
    boolean succeeded,
    long startedEpochMillis,
    long endedEpochMillis,
    List<CellRun> cells) {}
