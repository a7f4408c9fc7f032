// A class's page for its teacher.
