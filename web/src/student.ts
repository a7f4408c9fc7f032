// A class's page for a student.
