ActiveRecord::Schema.define(version: 1) do
  create_table(:accounts) { |table| table.integer :balance }
end
